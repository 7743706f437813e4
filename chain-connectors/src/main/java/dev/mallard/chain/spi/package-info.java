/**
 * The interfaces that a plug-in implements to add a chain family or a ledger; see {@code
 * docs/integrate/CONNECTORS.md}.
 *
 * <p>A node finds providers with {@link java.util.ServiceLoader}. A {@link
 * dev.mallard.chain.spi.ConnectorProvider} first validates its settings without network access, and
 * the resulting {@link dev.mallard.chain.spi.ConfiguredChain} opens the connector later. All
 * configuration errors are thus reported together, even while the chain is offline.
 */
@NullMarked
package dev.mallard.chain.spi;

import org.jspecify.annotations.NullMarked;
