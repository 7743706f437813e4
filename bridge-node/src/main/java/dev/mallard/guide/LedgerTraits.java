package dev.mallard.guide;

/** The advice for a chain that is a ledger, such as an etcd cluster, and has no RPCs or fees. */
public record LedgerTraits() implements ChainTraits {
  private static final String CHECK_WRITES =
      "check that the ledger at chain.ledger accepts writes: it needs free space, and on etcd a"
          + " running member with a quorum and no alarm";

  @Override
  public String rpcKey() {
    return "chain.ledger";
  }

  @Override
  public String unreachableRemedy() {
    return "make the ledger available (on etcd, start this node's member), or correct chain.ledger";
  }

  @Override
  public String cannotDeliverRemedy() {
    return CHECK_WRITES;
  }

  @Override
  public String undeliveredRemedy() {
    return "fix the reported error, and " + CHECK_WRITES;
  }

  @Override
  public String noBlocksRemedy() {
    return CHECK_WRITES;
  }
}
