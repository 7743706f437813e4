/** The state of a recovery after a forgery, and its steps. */
@NullMarked
package dev.mallard.operations.family.model.recover;

import org.jspecify.annotations.NullMarked;
