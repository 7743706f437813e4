package dev.mallard.picsou.internal.c3b.base;

/**
 * The reason why a peer's message was rejected ([RECV-1]). A fault is counted against the peer, and
 * is never fatal to this node.
 */
public enum PeerFault {
  /** The message belongs to a stream that this node does not serve. */
  UNKNOWN_STREAM,
  /** No validator set is known that may certify the bundle in the epoch that it names. */
  UNKNOWN_EPOCH,
  /** The bundle is beyond the receive window ([G-4]). */
  OUTSIDE_WINDOW,
  /** The bundle's entries do not hash from its initial accumulator to its final accumulator. */
  BROKEN_HASH_CHAIN,
  /** The bundle contradicts an adjacent certified bundle that this replica holds. */
  BROKEN_CONTINUITY,
  /**
   * The certificate's signers do not reach the stake threshold, or a signature is invalid
   * ([CERT-2]).
   */
  BAD_CERTIFICATE,
  /** An acknowledgement, attestation or handshake has an invalid signature. */
  BAD_SIGNATURE,
  /**
   * The frame cannot be decoded, exceeds the size limits, or carries a message that the connection
   * does not allow, such as a second Hello.
   */
  BAD_FRAME,
  /**
   * The peer exceeded a limit on the rate or size of its messages, or sent an invalid fetch
   * request.
   */
  FLOOD,
  /** The peer signed two statements that contradict each other ([CERT-3]). */
  EQUIVOCATION;

  /**
   * Returns whether this fault proves misbehaviour, because no delay, message loss or restart can
   * make a correct peer cause it.
   */
  public boolean provesMisbehaviour() {
    return switch (this) {
      case UNKNOWN_STREAM, UNKNOWN_EPOCH, OUTSIDE_WINDOW, BROKEN_CONTINUITY, FLOOD -> false;
      case BROKEN_HASH_CHAIN, BAD_CERTIFICATE, BAD_SIGNATURE, BAD_FRAME, EQUIVOCATION -> true;
    };
  }
}
