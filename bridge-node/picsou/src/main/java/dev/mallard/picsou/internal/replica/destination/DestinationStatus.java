package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.StreamId;

/**
 * The status of the destination side of a stream, which runs from the remote chain to the local
 * chain.
 *
 * @param announced the highest bundle that source replicas have announced
 * @param held the number up to which all bundles are stored durably on this node
 * @param executed the last bundle that the Inbox has executed, at the newest block
 * @param executedFinal the last bundle that the Inbox has executed, at the finalized block
 * @param executedCount the number of entries that the Inbox has executed, at the newest block
 * @param submitted the number of deliveries that this node has sent to the chain
 * @param submittedFailed how many of those deliveries were mined and reverted
 * @param unable why no RPC has accepted this node's last several transactions; empty otherwise
 * @param delivered the last bundle for which this node has nothing left to receive or submit. It
 *     exceeds {@code executed} only while the Inbox has pending entries ([AVM-3]), or receipts wait
 *     by choice
 * @param acceptedCount the number of entries that the Inbox has accepted, including pending ones
 */
public record DestinationStatus(
    StreamId stream,
    long announced,
    long held,
    long executed,
    long executedFinal,
    long executedCount,
    long crossed,
    long submitted,
    long submittedFailed,
    String unable,
    Wait waiting,
    String halted,
    long delivered,
    long acceptedCount) {
  /** Creates the status of a stream without pending entries. */
  public DestinationStatus(
      StreamId stream,
      long announced,
      long held,
      long executed,
      long executedFinal,
      long executedCount,
      long crossed,
      long submitted,
      long submittedFailed,
      String unable,
      Wait waiting,
      String halted) {
    this(
        stream,
        announced,
        held,
        executed,
        executedFinal,
        executedCount,
        crossed,
        submitted,
        submittedFailed,
        unable,
        waiting,
        halted,
        executed,
        executedCount);
  }

  /** Returns what the stream is waiting for as a sentence; empty if it is not waiting. */
  public String waitsOn() {
    return waiting.text();
  }
}
