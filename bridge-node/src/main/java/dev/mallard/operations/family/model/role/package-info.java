/** The administrator's and the guardian's roles, and the accounts that hold them. */
@NullMarked
package dev.mallard.operations.family.model.role;

import org.jspecify.annotations.NullMarked;
