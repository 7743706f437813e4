package dev.mallard.node.status;

import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The result of a node's own checks of the outcome that the Inbox has recorded for a message.
 *
 * @param gap the reason why that outcome cannot be reported as the message's status, if any
 * @param isProvisional true if the status may still change, because a check has not finished or a
 *     block is not final yet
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
