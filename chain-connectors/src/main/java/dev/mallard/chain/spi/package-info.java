/**
 * The interfaces that a plug-in implements to add a chain family or a ledger; see {@code
 * docs/CONNECTORS.md}.
 */
@NullMarked
package dev.mallard.chain.spi;

import org.jspecify.annotations.NullMarked;
