package dev.mallard.operations.family;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import java.io.IOException;

/** Signals that an endpoint responded, but does not have the expected deployment. */
public sealed class MismatchException extends IOException {
  private static final long serialVersionUID = 1L;

  public MismatchException(IOException cause) {
    super(cause.getMessage(), cause);
  }

  private MismatchException(String message) {
    super(message);
  }

  /** The endpoint serves a chain with another id. */
  public static final class WrongChain extends MismatchException {
    private static final long serialVersionUID = 1L;

    private final long served;

    public WrongChain(String message, long served) {
      super(message);
      this.served = served;
    }

    public long served() {
      return served;
    }
  }

  /** The contracts have a major version that this release does not support. */
  public static final class TooNew extends MismatchException {
    private static final long serialVersionUID = 1L;

    private final long chain;

    public TooNew(long chain, String problem) {
      super(chainLabel(chain) + ": " + problem);
      this.chain = chain;
    }

    public long chain() {
      return chain;
    }
  }
}
