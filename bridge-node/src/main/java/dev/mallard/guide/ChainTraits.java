package dev.mallard.guide;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.spi.Notation;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * How a chain's family affects what a node shows, and what it advises. The defaults describe EVM
 * chains, and also serve plug-ins.
 */
public interface ChainTraits {
  /** The traits with all defaults. */
  ChainTraits DEFAULT = new ChainTraits() {};

  /** Returns the name of the family, or empty for the defaults. */
  default Optional<String> family() {
    return Optional.empty();
  }

  /** Returns how the chain's users write addresses and ids. */
  default Notation notation() {
    return Notation.HEX;
  }

  /** Returns the words that follow an amount of the native token. */
  default String currency() {
    return "native tokens";
  }

  /** Returns whether the Inbox keeps a failed message for a retry, if its sender asks for that. */
  default boolean keepsFailedMessages() {
    return true;
  }

  /** Returns whether the Inbox may execute accepted entries in any order ([AVM-4]). */
  default boolean executesInAnyOrder() {
    return false;
  }

  /** Returns whether one request can read the events of many blocks. */
  default boolean hasRangeQueries() {
    return true;
  }

  /** Returns whether block timestamps stay behind after a halt, and catch up only gradually. */
  default boolean timestampsLagAfterHalt() {
    return false;
  }

  /** Returns the longest payload whose failure reaches its sender without a claim ([AVM-4]). */
  default int answeredBytesMax() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether transfers name this chain's accounts by a ticket, or in the place of a call's
   * data ([AVM-6]).
   */
  default boolean hasLongAccounts() {
    return false;
  }

  /** Writes such an account, or returns empty if the bytes are none. */
  default Optional<String> longAccount(Bytes account) {
    return Optional.empty();
  }

  /**
   * Returns the name of an incoming transfer's delayed payout, unless the chain numbers its
   * payouts.
   */
  default Optional<BridgeAddress> payoutName(MessageId incoming) {
    return Optional.empty();
  }

  /**
   * Returns whether a pause turns arriving transfers into delayed payouts, instead of stopping
   * them.
   */
  default boolean pauseDelaysPayouts() {
    return true;
  }

  /** Returns a token's id, if the chain numbers its assets. */
  default Optional<String> assetId(BridgeAddress token) {
    return Optional.empty();
  }

  /** Returns the configuration key that lists the chain's nodes. */
  default String rpcKey() {
    return "chain.rpc-urls";
  }

  /** Returns the advice for a chain node that does not respond. */
  default String unreachableRemedy() {
    return "start the chain node or correct its address, " + rpcKey();
  }

  /** Returns the advice for a node whose deliveries its chain keeps rejecting. */
  default String cannotDeliverRemedy() {
    return "add an RPC that accepts transactions to "
        + rpcKey()
        + "; meanwhile only other validators can deliver";
  }

  /** Returns the advice for bundles that this node holds and no node delivers. */
  default String undeliveredRemedy() {
    return "fix the reported error; if it is always another replica's turn to deliver, check"
        + " the accounts that pay for deliveries, and whether the Inbox is paused";
  }

  /** Returns the advice for a chain that shows no new block. */
  default String noBlocksRemedy() {
    return "check that the chain node is synced and the chain produces blocks; if it produces"
        + " them only for transactions, set chain.empty-blocks = false";
  }

  /** Returns the advice for a remote validator set that has expired in this chain's Inbox. */
  default String expiryRemedy(RsmId remote) {
    return "this chain's council must register the current validator set: `mallard"
        + " council propose Inbox.renewTable "
        + remote
        + "`";
  }
}
