/** The positions of a stream on its two chains. */
@NullMarked
package dev.mallard.bridge.family.model.stream;

import org.jspecify.annotations.NullMarked;
