/** Where a message was sent and executed. */
@NullMarked
package dev.mallard.bridge.family.model.message;

import org.jspecify.annotations.NullMarked;
