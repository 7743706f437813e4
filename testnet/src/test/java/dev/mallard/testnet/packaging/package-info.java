/** Runs a bridge from the container image and from the portable package. */
@NullMarked
package dev.mallard.testnet.packaging;

import org.jspecify.annotations.NullMarked;
