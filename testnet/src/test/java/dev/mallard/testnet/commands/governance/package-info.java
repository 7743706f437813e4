/**
 * Tests {@code council}, {@code role}, {@code price} and {@code migrate}, with which administrators
 * change a bridge.
 */
@NullMarked
package dev.mallard.testnet.commands.governance;

import org.jspecify.annotations.NullMarked;
