/** Tests of {@code dev.mallard.family.price}. */
@NullMarked
package dev.mallard.family.price;

import org.jspecify.annotations.NullMarked;
