package dev.mallard.testnet.sim.disk;

import dev.mallard.picsou.internal.kv.Family;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a virtual disk: records by column family, in the unsigned byte order of their
 * keys.
 */
final class DiskRecords {
  private final Map<Family, SortedMap<byte[], byte[]>> families = new HashMap<>();
  private @Nullable List<Change> undoLog;

  /** One operation of a write batch. */
  interface Change {
    void applyTo(DiskRecords records);
  }

  SortedMap<byte[], byte[]> of(Family family) {
    return families.computeIfAbsent(family, _ -> new TreeMap<>(Arrays::compareUnsigned));
  }

  void apply(List<Change> changes) {
    for (Change change : changes) {
      change.applyTo(this);
    }
  }

  /** Applies the changes, and returns the changes that undo them. */
  List<Change> applyReversibly(List<Change> changes) {
    List<Change> reverse = new ArrayList<>(changes.size());
    undoLog = reverse;
    apply(changes);
    undoLog = null;
    return reverse.reversed();
  }

  void put(Family family, byte[] key, byte[] value) {
    recordUndo(family, key, of(family).put(key, value));
  }

  void delete(Family family, byte[] key) {
    recordUndo(family, key, of(family).remove(key));
  }

  void deleteRange(Family family, byte[] from, byte[] to) {
    SortedMap<byte[], byte[]> dropped = of(family).subMap(from, to);
    if (undoLog != null) {
      dropped.forEach((key, value) -> recordUndo(family, key, value));
    }
    dropped.clear();
  }

  private void recordUndo(Family family, byte[] key, byte @Nullable [] before) {
    if (undoLog != null) {
      undoLog.add(
          before == null
              ? records -> records.delete(family, key)
              : records -> records.put(family, key, before));
    }
  }
}
