/** The {@code mallard price} command. */
@NullMarked
package dev.mallard.app.cli.price;

import org.jspecify.annotations.NullMarked;
