/** The parts that the source and the destination side of a stream share. */
@NullMarked
package dev.mallard.picsou.internal.replica.stream;

import org.jspecify.annotations.NullMarked;
