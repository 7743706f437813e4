package dev.mallard.node.status;

import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * What a node knows about a message's outcome beyond the Inbox's report.
 *
 * @param gap why that report may not be the message's result
 * @param isProvisional whether a check or a finalized block is outstanding
 * @param applicationFailure the revert data, while the ERC-7786 gateway stores the message
 */
public record OutcomeCheck(
    Optional<Unknown> gap, boolean isProvisional, Optional<Bytes> applicationFailure) {
  public static final OutcomeCheck NONE =
      new OutcomeCheck(Optional.empty(), false, Optional.empty());

  public static final OutcomeCheck DIVERGED =
      unknown(
          new Unknown(
              Unknown.DIVERGED_REASON,
              "this node sees entries on the destination that it does not find on the source, so the"
                  + " outcome may be that of a forged message"));

  public static OutcomeCheck unknown(Unknown gap) {
    return new OutcomeCheck(Optional.of(gap), false, Optional.empty());
  }

  public OutcomeCheck provisional() {
    return new OutcomeCheck(gap, true, applicationFailure);
  }
}
