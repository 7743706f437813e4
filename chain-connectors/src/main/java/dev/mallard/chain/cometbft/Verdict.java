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
   * invalid: …".
   */
  enum Flaw {
    TRUST_EXPIRED(
        "the last verified block is older than chain.trusting-days; set chain.trusted-block to a"
            + " newer block from a source that you trust, and restart"),
    OTHER_CHAIN("it belongs to another chain"),
    NOT_NEWER("it is not newer than the last verified block"),
    FROM_THE_FUTURE("its time is in the future; check this machine's clock"),
    OTHER_COMMIT("its signatures are for another block"),
    OTHER_HASH("its hash does not match chain.trusted-block"),
    OTHER_VALIDATORS("its validator set does not match the header's validators hash"),
    UNSOUND_VALIDATORS("its validator set is malformed or does not match the number of votes"),
    UNEXPECTED_VALIDATORS(
        "its validator set differs from the one that the previous block announced"),
    TOO_LITTLE_POWER("it is signed by 2/3 of the voting power or less");

    private final String message;

    Flaw(String message) {
      this.message = message;
    }

    String message() {
      return message;
    }
  }
}
