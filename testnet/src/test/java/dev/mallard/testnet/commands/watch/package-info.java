/** Tests {@code watch}, which pauses a bridge or a route after a forgery. */
@NullMarked
package dev.mallard.testnet.commands.watch;

import org.jspecify.annotations.NullMarked;
