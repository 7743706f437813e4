/**
 * Tests {@code transfer} and its quotes, and the commands that finish a transfer: {@code deliver},
 * {@code claim}, {@code release} and {@code retry}.
 */
@NullMarked
package dev.mallard.testnet.commands.transfer;

import org.jspecify.annotations.NullMarked;
