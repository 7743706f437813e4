/** Delivers messages to Algorand from a user's account. */
@NullMarked
package dev.mallard.operations.algorand.deliver;

import org.jspecify.annotations.NullMarked;
