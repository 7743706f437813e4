package dev.mallard.picsou.internal.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Converts RocksDB and file system errors into exceptions whose messages name the folder, the
 * problem and the remedy.
 */
public final class StoreFailures {
  /** The advice to the operator of a damaged store. */
  public static final String REMEDY_DAMAGED =
      "Nothing was repaired. Keep the folder: it records what this validator signed. Stop the node and check the disk; then"
          + " set data-folder to a new, empty folder. Never restore an old copy: it lacks recent signatures and acknowledged"
          + " bundles. The node counts as faulty until it has caught up, so recover one node at a time."
          + " If it halted on a reorg of finalized blocks, keep it stopped: a new folder could double-sign. See"
          + " docs/operate/TROUBLESHOOTING.md#back-up-and-recover-a-node";

  private static final String REMEDY_SPACE =
      "Free space (or raise the quota) and restart the node; nothing that was acknowledged is lost";

  private static final String REMEDY_ACCESS =
      "Check that the folder is on a writable disk and belongs to the user who runs the node";

  private StoreFailures() {}

  /** Returns the exception for data that a newer release has written. */
  public static StoreException newerVersion(String subject, String difference) {
    return new StoreException(
        subject
            + " was written by a newer version of Mallard ("
            + difference
            + "). Run that version or a later one; it was not changed");
  }

  /** Returns the exception for a RocksDB error. */
  public static StoreException of(Path folder, String action, RocksDBException cause) {
    return new StoreException(
        "store " + folder + ": cannot " + action + ": " + describe(cause) + ". " + remedy(cause),
        cause);
  }

  /** Returns the exception for a file system error. */
  public static StoreException of(Path folder, String action, IOException cause) {
    String remedy = isOutOfSpace(String.valueOf(cause.getMessage())) ? REMEDY_SPACE : REMEDY_ACCESS;
    return new StoreException(
        String.format(Locale.ROOT, "store %s: cannot %s: %s. %s", folder, action, cause, remedy),
        cause);
  }

  private static String describe(RocksDBException cause) {
    Status status = cause.getStatus();
    String kind = status == null ? "" : status.getCode().name() + ": ";
    return kind + String.valueOf(cause.getMessage()).strip();
  }

  private static String remedy(RocksDBException cause) {
    String message = describe(cause);
    if (isLocked(message)) {
      return "Another process has it open: stop that node first; two nodes must never share a key or a store";
    }
    if (isOutOfSpace(cause, message)) {
      return REMEDY_SPACE;
    }
    if (message.contains("Permission denied") || message.contains("Read-only file system")) {
      return "Give the user who runs the node write access to the folder";
    }
    return REMEDY_DAMAGED;
  }

  private static boolean isLocked(String message) {
    return message.contains("lock hold by") || message.contains("While lock file");
  }

  private static boolean isOutOfSpace(RocksDBException cause, String message) {
    Status status = cause.getStatus();
    return (status != null && status.getSubCode() == Status.SubCode.NoSpace)
        || isOutOfSpace(message);
  }

  private static boolean isOutOfSpace(String message) {
    return message.contains("No space left")
        || message.contains("File too large")
        || message.contains("Disk quota exceeded");
  }
}
