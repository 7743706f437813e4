/**
 * A conformance test kit for {@link dev.mallard.chain.ChainConnector} implementations, which runs
 * against any chain. To test a connector of your own:
 *
 * <ol>
 *   <li>Depend on {@code dev.mallard:chain-connectors}, type {@code test-jar}, scope {@code test},
 *       and on JUnit 6.
 *   <li>Implement {@link dev.mallard.chain.kit.ChainUnderTest}, which starts your chain, sends
 *       entries and finalizes blocks.
 *   <li>Extend {@link dev.mallard.chain.kit.ConnectorKit} and return your implementation from
 *       {@code open}.
 * </ol>
 *
 * <p>For a ledger, extending {@link dev.mallard.chain.kit.LedgerKit} replaces the last two steps.
 *
 * <p>{@code AnvilKitTest} and {@code BftKitTest} in {@code chain.evm} are examples. The kit covers
 * only the behaviour that the bridge relies on; anything specific to a chain family needs its own
 * tests.
 */
@NullMarked
package dev.mallard.chain.kit;

import org.jspecify.annotations.NullMarked;
