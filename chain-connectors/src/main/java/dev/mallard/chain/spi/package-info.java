/** What a plug-in implements to add a chain family or a ledger: see docs/CONNECTORS.md. */
@NullMarked
package dev.mallard.chain.spi;

import org.jspecify.annotations.NullMarked;
