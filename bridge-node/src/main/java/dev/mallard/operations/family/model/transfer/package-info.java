/** A transfer's terms, plan and outcome. */
@NullMarked
package dev.mallard.operations.family.model.transfer;

import org.jspecify.annotations.NullMarked;
