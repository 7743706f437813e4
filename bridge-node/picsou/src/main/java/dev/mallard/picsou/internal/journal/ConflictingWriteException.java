package dev.mallard.picsou.internal.journal;

/**
 * Signals that a commit contradicts durable state, for example with a second, different attestation
 * for the same position in a stream ([CERT-1]). The whole commit is rejected, and the store remains
 * usable. Possible causes are a bug in the caller, a reorg of a finalized block, and a store that
 * two nodes share.
 */
public final class ConflictingWriteException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception whose message names the stream, the durable state and the rejected write.
   */
  public ConflictingWriteException(String message) {
    super(message);
  }
}
