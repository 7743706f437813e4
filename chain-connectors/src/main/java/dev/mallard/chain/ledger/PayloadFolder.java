package dev.mallard.chain.ledger;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one node's payloads, each in its own file. A file torn by a crash fails its digest check,
 * and counts as missing. The directory is not accessed before first use. Thread-safe.
 */
final class PayloadFolder {
  private static final Logger LOG = LoggerFactory.getLogger(PayloadFolder.class);

  /**
   * The maximum number of payload files kept for one entry index of a stream. Failed or concurrent
   * attempts to send an entry can each leave a file. Beyond this limit, the least recently written
   * files are deleted ([G-4]).
   */
  private static final int CANDIDATES_MAX = 8;

  /**
   * The maximum size of one write call. Small writes keep the JDK's temporary direct buffers small.
   */
  private static final int WRITE_BYTES = 256 << 10;

  private final Path folder;

  /**
   * The size in bytes of each payload file, by destination, entry index and payload id. The
   * payloads of one index are ordered from the least to the most recently written.
   */
  private final Map<RsmId, NavigableMap<Long, Map<PayloadId, Long>>> files = new HashMap<>();

  private final Map<RsmId, Long> bytes = new HashMap<>();
  private boolean isOpen;

  PayloadFolder(Path folder) {
    this.folder = folder;
  }

  private record StoredFile(PayloadId id, BasicFileAttributes attributes) {}

  private void open() throws IOException {
    if (isOpen) {
      return;
    }
    Files.createDirectories(folder);
    force(folder.resolve(".."));
    List<StoredFile> stored = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
      for (Path file : all) {
        Optional<PayloadId> id = PayloadId.parse(String.valueOf(file.getFileName()));
        if (id.isPresent()) {
          stored.add(
              new StoredFile(id.get(), Files.readAttributes(file, BasicFileAttributes.class)));
        }
      }
    }
    stored.sort(Comparator.comparing(file -> file.attributes().lastModifiedTime()));
    stored.forEach(file -> track(file.id(), file.attributes().size()));
    isOpen = true;
  }

  /** Writes a payload, and returns once it is durable. An intact existing file is not rewritten. */
  synchronized void write(PayloadId id, Bytes payload) throws IOException {
    open();
    boolean isIntact = candidates(id).containsKey(id) && read(id).isPresent();
    track(id, payload.size());
    if (isIntact) {
      touch(path(id));
    }
    try (FileChannel file =
        FileChannel.open(path(id), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      byte[] all = payload.toArrayUnsafe();
      for (int at = 0; !isIntact && at < all.length; ) {
        at += file.write(ByteBuffer.wrap(all, at, Math.min(WRITE_BYTES, all.length - at)));
      }
      file.truncate(all.length).force(true);
    }
    force(folder);
    Map<PayloadId, Long> candidates = candidates(id);
    while (candidates.size() > CANDIDATES_MAX) {
      delete(candidates, candidates.keySet().iterator().next());
    }
  }

  /**
   * Updates a file's modification time, which preserves the order of writes across a restart. Only
   * the file's owner may do that, and a failure only affects which payload is evicted first.
   */
  private static void touch(Path file) {
    try {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
    } catch (IOException e) {
      LOG.debug("cannot update the modification time of {}: {}", file, e.toString());
    }
  }

  /** Returns the payload, or empty if its file is missing or corrupt. */
  Optional<Bytes> read(PayloadId id) throws IOException {
    try {
      return Optional.of(Bytes.wrap(Files.readAllBytes(path(id)))).filter(id::matches);
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    }
  }

  /** Deletes the payloads of a stream's entries up to and including the given index. */
  synchronized void deleteUpTo(RsmId destination, long index) throws IOException {
    open();
    NavigableMap<Long, Map<PayloadId, Long>> done = stream(destination).headMap(index, true);
    for (Map<PayloadId, Long> candidates : done.values()) {
      while (!candidates.isEmpty()) {
        delete(candidates, candidates.keySet().iterator().next());
      }
    }
    done.clear();
  }

  /** Returns the total size of one stream's payloads, in bytes. */
  synchronized long bytes(RsmId destination) throws IOException {
    open();
    return bytes.getOrDefault(destination, 0L);
  }

  /** Records a payload as the most recently written one of its entry index. */
  private void track(PayloadId id, long size) {
    Long before = candidates(id).remove(id);
    candidates(id).put(id, size);
    bytes.merge(id.destination(), size - (before == null ? 0 : before), Long::sum);
  }

  private void delete(Map<PayloadId, Long> candidates, PayloadId id) throws IOException {
    Files.deleteIfExists(path(id));
    bytes.merge(id.destination(), -candidates.getOrDefault(id, 0L), Long::sum);
    candidates.remove(id);
  }

  private Map<PayloadId, Long> candidates(PayloadId id) {
    return stream(id.destination()).computeIfAbsent(id.index(), index -> new LinkedHashMap<>());
  }

  private NavigableMap<Long, Map<PayloadId, Long>> stream(RsmId destination) {
    return files.computeIfAbsent(destination, first -> new TreeMap<>());
  }

  private Path path(PayloadId id) {
    return folder.resolve(id.name());
  }

  private static void force(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }
}
