/** Where a message was sent and executed. */
@NullMarked
package dev.mallard.operations.family.model.message;

import org.jspecify.annotations.NullMarked;
