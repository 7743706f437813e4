/** The positions of a stream on its two chains. */
@NullMarked
package dev.mallard.operations.family.model.stream;

import org.jspecify.annotations.NullMarked;
