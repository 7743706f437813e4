/** Blocking reads of the index and the chains, kept off the event loop and limited. */
@NullMarked
package dev.mallard.api.query;

import org.jspecify.annotations.NullMarked;
