/**
 * What every {@link dev.mallard.chain.ChainConnector} must do, as tests that run against any chain.
 * To test a connector of your own:
 *
 * <ol>
 *   <li>Depend on {@code dev.mallard:chain-connectors}, type {@code test-jar}, scope {@code test},
 *       and on JUnit 5.
 *   <li>Write a {@link dev.mallard.chain.kit.ChainUnderTest}: it starts your chain, sends entries,
 *       and lets blocks become final.
 *   <li>Extend {@link dev.mallard.chain.kit.ConnectorKit} and return it from {@code open}.
 * </ol>
 *
 * <p>For a ledger, extending {@link dev.mallard.chain.kit.LedgerKit} does the last two steps.
 *
 * <p>{@code AnvilKitTest} and {@code BftKitTest} in {@code chain.evm} are examples. The kit tests
 * what the bridge relies on; what is peculiar to a family of chains needs tests beside it.
 */
@NullMarked
package dev.mallard.chain.kit;

import org.jspecify.annotations.NullMarked;
