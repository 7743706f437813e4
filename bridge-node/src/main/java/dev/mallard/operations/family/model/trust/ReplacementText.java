package dev.mallard.operations.family.model.trust;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.Optional;

/**
 * Words a chain's warnings about announced replacements of validator sets.
 *
 * @param hasTokens whether tokens can have crossed the connection
 */
public record ReplacementText(RsmId chain, RsmId remote, boolean hasTokens) {
  /**
   * Returns the closing clause of the warning that this chain's administrator will replace a
   * validator set. The clause names the risk for users.
   */
  public String risk() {
    return hasTokens
        ? "; holders who do not trust it should return wrapped tokens to their origin chain now"
        : "; a set of its choice could forge that chain's messages";
  }

  /**
   * Returns the warning that the remote administrator has announced the replacement of this chain's
   * validator set. This chain is not told when that announcement lapses, so the text covers both a
   * valid and a lapsed one.
   */
  public String remoteAnnouncement() {
    String advice =
        ": if so, holders who do not trust that administrator should return wrapped tokens to"
            + " their origin chain now; if it has lapsed, deposits stay closed until any account"
            + (" withdraws it on " + chainLabel(remote));
    return ("the administrator of " + chainLabel(remote))
        + (" has announced a replacement of the validator set of " + chainLabel(chain))
        + (hasTokens ? ", so the bridge accepts no deposits" : "")
        + ("; only " + chainLabel(remote) + " shows whether the announcement still stands")
        + (hasTokens ? advice : "");
  }

  /**
   * Returns the advice for an announced replacement of a validator set that was not carried out in
   * time.
   */
  public String withdrawal() {
    return (hasTokens
            ? "deposits stay closed until it is withdrawn, which any account can do"
            : "any account can withdraw it")
        + (" with `mallard council call Outbox.withdrawReplacement " + remote)
        + (" --at " + chain + "`");
  }

  /** Describes this chain's own announcement at the time {@code now}. */
  public Governance.Notice announcement(ReplacementNotice notice, Instant now) {
    if (notice.isLapsed()) {
      String text = notice.describeLapse(chain, remote) + "; " + withdrawal();
      return new Governance.Notice(
          Governance.Kind.LAPSED, Optional.of(remote), notice.lapsesAt(), text);
    }
    Instant ready = notice.readyAt().orElseThrow();
    String text =
        ("the administrator of "
                + chainLabel(chain)
                + " can replace the validator set of "
                + chainLabel(remote))
            + (ready.isAfter(now) ? " from " : " at any time since ")
            + (ready + notice.lapsesAt().map(last -> " until " + last).orElse("") + risk());
    return new Governance.Notice(
        Governance.Kind.REPLACEMENT, Optional.of(remote), notice.readyAt(), text);
  }
}
