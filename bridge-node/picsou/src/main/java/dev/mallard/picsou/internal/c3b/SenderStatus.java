package dev.mallard.picsou.internal.c3b;

import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the source side of a stream, for status displays.
 *
 * @param top the highest bundle known to be certified
 * @param quacked the number up to which all bundles are quacked
 * @param inFlight the number of unquacked bundles that some source replica has sent or is due to
 *     send
 * @param inFlightBytes the payload size of the bundles in flight
 * @param waiting the number of certified bundles that wait to be put in flight
 * @param isWindowOpen whether the send window can take more bundles ([SEND-2])
 * @param acknowledged each destination replica's highest cumulative ack, by index; 0 before its
 *     first
 * @param oldest the bundle after {@code quacked}; empty if all bundles are quacked
 */
public record SenderStatus(
    long top,
    long quacked,
    int inFlight,
    long inFlightBytes,
    int waiting,
    boolean isWindowOpen,
    List<Long> acknowledged,
    Optional<Waiting> oldest) {
  public SenderStatus {
    acknowledged = List.copyOf(acknowledged);
  }

  /**
   * The oldest bundle without a cumulative quack.
   *
   * @param round the number of resend rounds opened for the bundle so far
   * @param missing the destination replicas that have not acknowledged the bundle, cumulatively or
   *     by phi-list
   */
  public record Waiting(long sequence, int round, List<ReplicaId> missing) {
    public Waiting {
      missing = List.copyOf(missing);
    }
  }
}
