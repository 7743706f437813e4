package dev.mallard.chain;

import java.util.Optional;

/**
 * Tells apart the failed reads of a chain that callers treat specially. More kinds may be added.
 */
public enum FailureKind {
  /** The chain has fewer finalized blocks than before, as after a restore from a backup. */
  HISTORY_LOST,
  /** The contracts do not know the remote chain. */
  NOT_CONNECTED,
  /** The registry's first epoch has not begun in a finalized block. */
  NO_EPOCH,
  /** A contract does not exist in the finalized block. */
  NOT_DEPLOYED,
  /** Any other failure. */
  OTHER;

  /** Returns the kind of a failure, or of the first of its causes that has a specific kind. */
  public static FailureKind of(Throwable failure) {
    return specific(failure).map(ChainUnavailableException::kind).orElse(OTHER);
  }

  /** Returns the exception that gives a failure this specific kind, if it has this kind. */
  public Optional<ChainUnavailableException> findIn(Throwable failure) {
    return specific(failure).filter(found -> found.kind() == this);
  }

  private static Optional<ChainUnavailableException> specific(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ChainUnavailableException found && found.kind() != OTHER) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }
}
