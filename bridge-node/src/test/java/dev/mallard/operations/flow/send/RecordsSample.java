package dev.mallard.operations.flow.send;

import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Defines the sample transaction records, which commands keep since 0.4.0. */
final class RecordsSample {
  /**
   * The transaction statuses in the sample. They are listed by name, so that adding a status to the
   * enum does not change the sample.
   */
  private static final List<Status> STATUSES =
      List.of(
          Status.SIGNED,
          Status.POOLED,
          Status.MISSING,
          Status.EXECUTED,
          Status.REVERTING,
          Status.LAPSED,
          Status.REVERTED,
          Status.DROPPED,
          Status.UNKNOWN,
          Status.BEHIND_GAP,
          Status.OTHER_CHAIN);

  private RecordsSample() {}

  /** Writes the records into the folder given as the only argument. */
  public static void main(String[] args) throws IOException {
    try (RecordFolder folder = new RecordFolder(Path.of(args[0]), InstantSource.system())) {
      folder.save(unfinished());
      folder.save(finished());
      folder.archive(finished());
    }
  }

  /** Returns a run with a transaction of each status. */
  static RunRecord unfinished() {
    return new RunRecord(
        "set-up",
        "request 1",
        1_000,
        IntStream.range(0, STATUSES.size())
            .mapToObj(i -> transaction(i, i % 2 == 0 ? Kind.PLAIN : Kind.GUARDED, STATUSES.get(i)))
            .toList());
  }

  /** Returns a payment that was replaced once, and has executed. */
  static RunRecord finished() {
    return new RunRecord(
        "order-1", "request 2", 2_000, List.of(transaction(20, Kind.PAYMENT, Status.EXECUTED)));
  }

  private static TransactionRecord transaction(int nonce, Kind kind, Status status) {
    List<String> ids = List.of("0xaa" + nonce, "0xbb" + nonce);
    return new TransactionRecord(
        new TransactionPort.Sender("network", "account", /* hasNonces= */ true),
        "step " + nonce,
        "payment",
        "label",
        kind,
        3_000,
        Map.of(7L, "0x07"),
        new SignedTransaction(nonce, ids, "reference", Map.of("bytes", "0x01")),
        status,
        ids.getLast());
  }
}
