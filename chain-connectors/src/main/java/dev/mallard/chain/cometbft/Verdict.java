package dev.mallard.chain.cometbft;

/** The result of verifying an {@link UntrustedBlock}. */
sealed interface Verdict {
  /** The block is proven to be final. */
  record Verified(VerifiedBlock block) implements Verdict {}

  /**
   * The validator set has changed too much since the trusted block, so an intermediate block must
   * be verified first.
   */
  record TooFar() implements Verdict {}

  /** The proof is invalid. */
  record Refused(Flaw flaw) implements Verdict {}

  /**
   * The reason why a proof is invalid. Each message completes the sentence "its proof of block N is
   * not good: …".
   */
  enum Flaw {
    TRUST_EXPIRED(
        "the last proven block is older than chain.trusting-days; write a newer one, from a source"
            + " that you trust, into chain.trusted-block and restart"),
    OTHER_CHAIN("it is of another chain"),
    NOT_NEWER("it is not newer than the last proven one"),
    FROM_THE_FUTURE("its time is in the future; check this machine's clock"),
    OTHER_COMMIT("its signatures are for another block"),
    OTHER_HASH("its hash is not that of chain.trusted-block"),
    OTHER_VALIDATORS("its validators are not those that the header names"),
    UNSOUND_VALIDATORS("its validators can't be counted"),
    UNEXPECTED_VALIDATORS("its validators are not those that the block before it named"),
    TOO_LITTLE_POWER("validators with two thirds of the power or less have signed it");

    private final String message;

    Flaw(String message) {
      this.message = message;
    }

    String message() {
      return message;
    }
  }
}
