package dev.mallard.operations.family.model.traits;

import dev.mallard.chain.spi.Notation;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;

/**
 * How a chain affects what a node shows, and what it advises.
 *
 * @param family the name of its family; empty for the default family, ledgers and plug-ins
 * @param currency the words that follow an amount of the native token
 * @param deferredExecution empty if the Inbox executes each entry when it accepts it
 */
public record ChainTraits(
    Optional<String> family,
    Notation notation,
    String currency,
    BlockRules blockRules,
    Optional<DeferredExecution> deferredExecution,
    Remedies remedies) {
  /** The traits of EVM chains, which also apply to the chains of plug-in connectors. */
  public static final ChainTraits DEFAULT = plain("native tokens", Remedies.DEFAULT);

  /** The traits of a system that has an append-only log in place of contracts, such as etcd. */
  public static final ChainTraits LEDGER = plain(DEFAULT.currency(), Remedies.LEDGER);

  /** Returns traits with the default notation and rules. */
  public static ChainTraits plain(String currency, Remedies remedies) {
    return new ChainTraits(
        Optional.empty(), Notation.HEX, currency, BlockRules.DEFAULT, Optional.empty(), remedies);
  }

  /** Returns the configuration key that lists the chain's nodes. */
  public String rpcKey() {
    return remedies.rpcKey();
  }

  /** Returns a token's id, if the chain numbers its assets. The native token's id is 0. */
  public Optional<String> assetId(BridgeAddress token) {
    return token.equals(BridgeAddress.ZERO)
        ? notation.contractForm().map(_ -> "0")
        : Optional.of(notation.address(token)).filter(id -> notation.parseContract(id).isPresent());
  }
}
