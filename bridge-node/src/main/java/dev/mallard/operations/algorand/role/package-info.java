/** The administrator's and the guardian's roles on Algorand. */
@NullMarked
package dev.mallard.operations.algorand.role;

import org.jspecify.annotations.NullMarked;
