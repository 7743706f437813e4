package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.demo.token.TokenHolder;
import java.io.IOException;
import org.apache.tuweni.bytes.Bytes;

/**
 * The test user on one of a network's two chains. It deploys a recipient, sends messages, and reads
 * the chain.
 */
interface MessageUser extends AutoCloseable {
  long GAS_LIMIT = 100_000;

  /** An address without a contract or an application. */
  BridgeAddress MISSING = ShortAddresses.ofApplication(999_999_999);

  /** The numbers of a chain's newest block, and of its newest final block. */
  record Heads(long latest, long finalized) {}

  static MessageUser open(Side local, Side remote) throws IOException {
    if (!local.isAlgorand()) {
      return new EvmUser(local, remote.id());
    }
    BridgeAddress peer =
        remote.isAlgorand()
            ? ShortAddresses.ofAccount(AlgodChain.testAccount(NetworkPlan.USER).address())
            : ValidatorKeys.ofTestAccount(NetworkPlan.USER).bridge().address();
    return new AlgorandUser(local, remote.id(), peer);
  }

  /** Returns the address on this chain to which a message of the given kind goes. */
  BridgeAddress recipient(MessageOrder.Kind kind);

  /**
   * Submits a message that asks the bridge to report its outcome to the sender. Does not wait for
   * the message's block.
   */
  void send(BridgeAddress recipient, Bytes payload) throws IOException;

  /** Prepares this user's account for token transfers. */
  TokenHolder openHolder() throws IOException;

  /** Reads what has happened since this user was created. */
  ChainHistory history() throws IOException;

  /** Reads the chain's heads. May be called from any thread. */
  Heads heads() throws IOException;

  @Override
  void close();
}
