package dev.mallard.chain.etcd.share;

import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LinkState;
import java.io.IOException;
import java.util.Optional;

/** Checks whether two connected ledgers agree on the messages that each has sent. */
public final class StreamHistory {
  private StreamHistory() {}

  /**
   * Returns a problem that names the ledger that has lost blocks, such as by a restore from backup,
   * or empty if no loss is detected.
   */
  public static Optional<SharingStatus.Trouble> rollback(LedgerDesk one, LedgerDesk other)
      throws IOException {
    Optional<SharingStatus.Trouble> found = checkStream(one, other);
    return found.isPresent() ? found : checkStream(other, one);
  }

  /**
   * Returns a problem if either ledger has lost messages of the stream from {@code source} to
   * {@code destination}. The source cannot have receipts for more messages than the destination
   * accepted, nor can the destination have accepted more than the source sent. Each comparison
   * first reads the count that must not be the larger one, so that messages relayed during the
   * check cause no false alarm.
   */
  private static Optional<SharingStatus.Trouble> checkStream(
      LedgerDesk source, LedgerDesk destination) throws IOException {
    LinkState atSource = source.links().get(destination.rsm());
    LinkState atDestination = destination.links().get(source.rsm());
    long accepted = atDestination == null ? 0 : atDestination.accepted().count();
    if (atSource != null && atSource.confirmed() > accepted) {
      return restored(
          destination, source, "has acknowledged messages that its ledger no longer has");
    }
    return atDestination == null || source.hasSent(destination.rsm(), atDestination.accepted())
        ? Optional.empty()
        : restored(source, destination, "has sent messages that its ledger no longer has");
  }

  private static Optional<SharingStatus.Trouble> restored(
      LedgerDesk restored, LedgerDesk other, String symptom) {
    return Optional.of(
        new SharingStatus.Trouble(
            "chain "
                + restored.rsm()
                + " was restored from a backup, or set up again under its old id: it "
                + symptom
                + ". Nothing replicates between it and chain "
                + other.rsm(),
            "run `mallard ledger unshare` on both clusters, give chain "
                + restored.rsm()
                + " a new id and ledger prefix, and start again: see"
                + " docs/operate/ETCD.md#replace-a-cluster"));
  }
}
