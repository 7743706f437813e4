package dev.mallard.chain.cometbft;

/** What became of an {@link UntrustedBlock}. */
sealed interface Verdict {
  /** It is final. */
  record Verified(VerifiedBlock block) implements Verdict {}

  /** The validators have changed too much since: prove one in between first. */
  record TooFar() implements Verdict {}

  /** It proves nothing. */
  record Refused(Flaw flaw) implements Verdict {}

  /** Why a block was refused. Each completes "the proof of block N is not good: …". */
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

    private final String sentence;

    Flaw(String sentence) {
      this.sentence = sentence;
    }

    String sentence() {
      return sentence;
    }
  }
}
