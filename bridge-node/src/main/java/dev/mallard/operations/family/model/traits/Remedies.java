package dev.mallard.operations.family.model.traits;

import dev.mallard.stake.RsmId;

/**
 * A node's advice for faults of its own chain.
 *
 * @param rpcKey the configuration key that lists the chain's nodes
 * @param unreachable for a chain node that does not respond
 * @param cannotDeliver for a node whose deliveries its chain keeps rejecting
 * @param undelivered for bundles that this node holds and no node delivers
 * @param noBlocks for a chain that shows no new block
 * @param expiry for an expired remote validator set, with {@code REMOTE} for that chain's id
 * @param heldRefund for a transfer from this chain whose refund waits, although no rate limit has
 *     delayed it
 */
public record Remedies(
    String rpcKey,
    String unreachable,
    String cannotDeliver,
    String undelivered,
    String noBlocks,
    String expiry,
    String heldRefund) {
  /** The advice for EVM chains and plug-ins. */
  public static final Remedies DEFAULT =
      of(
          "chain.rpc-urls",
          "start the chain node or correct its address, chain.rpc-urls",
          "check that the chain node is synced and the chain produces blocks; if it produces"
              + " them only for transactions, set chain.empty-blocks = false",
          "this chain's council must register the current validator set: `mallard"
              + " council propose Inbox.renewTable REMOTE`",
          "its refund is delayed by a pause, or because the refund address could not receive it;"
              + " any account can release the tokens once they can be paid");

  private static final String CHECK_WRITES =
      "check that the ledger at chain.ledger accepts writes: it needs free space, and on etcd a"
          + " running member with a quorum and no alarm";

  /** The advice for a ledger, such as an etcd cluster, which has no RPCs or fees. */
  public static final Remedies LEDGER =
      new Remedies(
          "chain.ledger",
          "make the ledger available (on etcd, start this node's member), or correct chain.ledger",
          CHECK_WRITES,
          "fix the reported error, and " + CHECK_WRITES,
          CHECK_WRITES,
          DEFAULT.expiry(),
          DEFAULT.heldRefund());

  /** Returns the advice for a chain whose deliveries are paid transactions. */
  public static Remedies of(
      String rpcKey, String unreachable, String noBlocks, String expiry, String heldRefund) {
    return new Remedies(
        rpcKey,
        unreachable,
        ("add an RPC that accepts transactions to " + rpcKey)
            + "; meanwhile only other validators can deliver",
        "fix the reported error; if it is always another replica's turn to deliver, check"
            + " the accounts that pay for deliveries, and whether the Inbox is paused",
        noBlocks,
        expiry,
        heldRefund);
  }

  public String expiryOf(RsmId remote) {
    return expiry.replace("REMOTE", remote.toString());
  }
}
