package dev.mallard.node.status;

/**
 * Why an answer is incomplete, as the OpenAPI schema {@code Unknown} defines it.
 *
 * @param reason the reason's name in JSON
 * @param detail the explanation, which the public may see
 */
public record Unknown(String reason, String detail) {
  /**
   * The reason code for a stream whose Inbox has entries that this node does not find in the
   * source's Outbox. No other node's answer overrides it.
   */
  public static final String DIVERGED_REASON = "diverged";

  /** The other chain's nodes have not responded yet. */
  public static final Unknown REMOTE_ASKED =
      of(
          IndexStatus.Reason.NOT_READ,
          "the node is asking the other chain's nodes about the message");

  public static final Unknown REMOTE_SILENT =
      new Unknown("remote", "the other chain's nodes do not report the message's status");

  /**
   * The node does not serve the message's stream. This reuses the reason code of {@link
   * #REMOTE_SILENT}, which already makes clients of earlier releases stop waiting.
   */
  public static final Unknown NOT_SERVED =
      new Unknown("remote", "this node does not serve that route, and sees none of its messages");

  /**
   * Returns an instance for missing history in the index, with the given explanation instead of the
   * standard one.
   */
  public static Unknown of(IndexStatus.Reason reason, String detail) {
    return new Unknown(reason.label(), detail);
  }

  /** Explains a gap in the node's index. */
  public static Unknown of(IndexStatus.Reason reason) {
    return of(
        reason,
        switch (reason) {
          case NOT_READ -> "the node is still reading a part of the history";
          case PRUNED -> "the node's RPC endpoints and peers have pruned a part of the history";
          case NOT_KEPT -> "the node does not keep the older part of the history";
        });
  }

  /** Returns whether the node expects to learn the answer, so that waiting helps. */
  public boolean resolvesItself() {
    return reason.equals(IndexStatus.Reason.NOT_READ.label());
  }
}
