package dev.mallard.guide;

import dev.mallard.stake.RsmId;

/** Words a chain's notices about replaced validator sets, for a connection without tokens. */
public record ReplacementText(RsmId chain, RsmId remote) {
  /** Ends the notice of the chain's own announcement. */
  public static final String RISK = "; a set of its choice could forge that chain's messages";

  /** Returns the notice of the remote chain's announcement. */
  public String remoteAnnouncement() {
    return ("the administrator of chain " + remote)
        + (" has announced a replacement of the validator set of chain " + chain)
        + ("; only chain " + remote + " shows whether the announcement still stands");
  }

  /** Returns the advice for a lapsed announcement. */
  public String withdrawal() {
    return "any account can withdraw it with `mallard council call Outbox.withdrawReplacement "
        + (remote + " --at " + chain + "`");
  }
}
