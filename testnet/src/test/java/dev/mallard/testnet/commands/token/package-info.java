/** Tests {@code token} and {@code gateway}, which configure what crosses a bridge. */
@NullMarked
package dev.mallard.testnet.commands.token;

import org.jspecify.annotations.NullMarked;
