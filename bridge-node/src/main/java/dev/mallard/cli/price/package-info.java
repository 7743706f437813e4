/** The {@code mallard price} command. */
@NullMarked
package dev.mallard.cli.price;

import org.jspecify.annotations.NullMarked;
