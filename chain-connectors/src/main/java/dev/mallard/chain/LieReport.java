package dev.mallard.chain;

/**
 * Brings before its chain what one validator has signed, so that it loses its bond if that was
 * never sent ([EPOCH-7]). Not thread-safe.
 */
@FunctionalInterface
public interface LieReport {
  /** How far it is. */
  enum Stage {
    /** Something is still to be done, or to be waited for. */
    OPEN("is being looked at"),
    /** The bond is lost, whoever reported it. */
    BOND_LOST("has lost its bond"),
    /** The validator has left and its bond is free, or it never had one. */
    NO_BOND("has no bond any more that could be taken"),
    /** The chain sent all that was signed: numbering bundles anew costs no bond. */
    NO_LIE("keeps its bond: the chain has sent what it signed"),
    /** So much was sent since that proving it costs too many transactions. */
    TOO_LATE("keeps its bond: too much was sent since to prove the misbehaviour on chain");

    private final String text;

    Stage(String text) {
      this.text = text;
    }

    /** What became of the validator: completes "validator X …". */
    public String text() {
      return text;
    }
  }

  /**
   * Does what is due next, one transaction at the most. Blocks; to be called every few seconds
   * until nothing is open any more.
   *
   * @param before how many others report first; each gets some minutes
   * @throws ChainUnavailableException when no RPC answered, or the chain refuses what should hold
   */
  Stage proceed(int before) throws ChainUnavailableException;
}
