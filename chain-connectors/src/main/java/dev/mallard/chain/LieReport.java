package dev.mallard.chain;

/**
 * A misbehaviour report. It submits one validator's signed statements to that validator's chain,
 * which slashes the bond if the chain never sent what they attest ([EPOCH-7]). Not thread-safe.
 */
@FunctionalInterface
public interface LieReport {
  /** The progress or final result of a report. */
  enum Stage {
    /** The report has further steps to take or to wait for. */
    OPEN("is being checked for misbehaviour"),
    /** The validator was slashed, whether through this report or another. */
    BOND_LOST("was slashed"),
    /** The validator has no bond to slash: its unbonding period has ended, or it never had one. */
    NO_BOND("has no bond left to slash"),
    /**
     * The evidence shows no misbehaviour, because the chain sent all the entries that the validator
     * attested to. Attesting to genuine entries under a wrong bundle number is not slashable,
     * unless that number exceeds the attested entry count.
     */
    NO_LIE("is not slashed: the chain sent the entries that it attested to"),
    /**
     * The validator is not slashed: the chain has sent so many entries since the reported
     * attestation that proving the misbehaviour on chain would take too many transactions.
     */
    TOO_LATE(
        "is not slashed: too many entries have been sent since its attestation to prove the"
            + " misbehaviour on chain");

    private final String text;

    Stage(String text) {
      this.text = text;
    }

    /** Returns a description of the stage that completes the sentence "validator X …". */
    public String text() {
      return text;
    }
  }

  /**
   * Takes the report's next step, which sends at most one transaction, and returns the resulting
   * stage. Blocks. Call it every few seconds until the stage is no longer {@code OPEN}.
   *
   * @param before the number of nodes ahead of this one in the order of reporters; this node waits
   *     a few minutes for each, so that normally only one node pays for the report
   * @throws ChainUnavailableException if no RPC endpoint responded, or the chain rejects a step
   *     that should be valid
   */
  Stage proceed(int before) throws ChainUnavailableException;
}
