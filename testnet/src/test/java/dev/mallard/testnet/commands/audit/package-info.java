/** Tests {@code audit} and {@code sources}. */
@NullMarked
package dev.mallard.testnet.commands.audit;

import org.jspecify.annotations.NullMarked;
