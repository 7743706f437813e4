package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A running EVM chain with a funded account for tests. */
interface TestNode {
  URI url();

  long chainId();

  /** Returns the funded account from which {@link #transact} sends. */
  BridgeAddress account();

  /** Funds an account with at least one whole native token. */
  void fund(String address);

  /**
   * Sends a transaction and returns its receipt. The keys of {@code transaction} are those of
   * {@code eth_sendTransaction}.
   */
  JsonNode transact(Map<String, String> transaction);

  /** Returns once the chain has grown by the given number of blocks. */
  void mine(long blocks);
}
