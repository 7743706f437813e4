/** Aggregates acknowledgements into quacks (quorum acknowledgements, [QUACK-1]). */
@NullMarked
package dev.mallard.c3b.quack;

import org.jspecify.annotations.NullMarked;
