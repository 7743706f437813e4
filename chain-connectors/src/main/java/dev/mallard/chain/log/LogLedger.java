package dev.mallard.chain.log;

import dev.mallard.chain.ledger.Ledger;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A ledger in a text file with one line for each block: its number, a space, and the block with
 * unprintable bytes percent-encoded. Several processes may share the file; a network file system
 * must support file locks.
 *
 * <p>An append takes a lock, and writes only if its number follows that of the last line. Of
 * several concurrent writers, exactly one therefore succeeds. The line is synced before the call
 * returns, so it survives a power loss. An incomplete last line is the remainder of a crashed
 * append: readers ignore it, and the next writer truncates it.
 */
public final class LogLedger implements Ledger {
  private static final int CHUNK_BYTES = 4_096;
  private static final int NUMBER_DIGITS_MAX = 19;

  /**
   * A call of {@code read} returns no further blocks once it has read this many characters. It
   * never truncates a block ([G-4]).
   */
  private static final int READ_CHARS_MAX = 1 << 23;

  private final Path path;

  /** Creates a ledger backed by an existing file. {@link #create} makes a new file. */
  public LogLedger(Path path) {
    this.path = path;
  }

  /** Creates an empty ledger file. */
  public static void create(Path path) throws IOException {
    Files.createFile(path);
  }

  @Override
  public String name() {
    return path.toString();
  }

  private FileChannel openForReading() throws IOException {
    try {
      return FileChannel.open(path, StandardOpenOption.READ);
    } catch (NoSuchFileException e) {
      throw new IOException("there is no such file; `mallard ledger members` creates it", e);
    }
  }

  @Override
  public long newest() throws IOException {
    try (FileChannel file = openForReading()) {
      return newest(file, end(file));
    }
  }

  @Override
  public NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException {
    try (FileChannel file = openForReading()) {
      long end = end(file);
      long left = Math.min(blocksMax, newest(file, end) - from + 1);
      file.position(find(file, from, end));
      BufferedReader lines =
          new BufferedReader(Channels.newReader(file, StandardCharsets.US_ASCII));
      NavigableMap<Long, byte[]> blocks = new TreeMap<>();
      for (long chars = 0; blocks.size() < left && chars < READ_CHARS_MAX; ) {
        String line = Objects.requireNonNull(lines.readLine());
        chars += line.length();
        blocks.put(from + blocks.size(), unescaped(line.substring(line.indexOf(' ') + 1)));
      }
      return blocks;
    }
  }

  @Override
  public boolean append(long number, byte[] block) throws IOException {
    return append(path, number, escaped(block));
  }

  private static byte[] escaped(byte[] block) {
    StringBuilder line = new StringBuilder(block.length);
    for (byte each : block) {
      if (each < ' ' || each > '~' || each == '%' || each == '+') {
        line.append('%').append(HexFormat.of().toHexDigits(each));
      } else {
        line.append((char) each);
      }
    }
    return line.toString().getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] unescaped(String line) {
    return URLDecoder.decode(line, StandardCharsets.ISO_8859_1)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Appends a block's line under a lock that excludes all other writers, or returns false if {@code
   * number} is not the next block number. The lock is on a separate file, because the operating
   * system drops all of a process's locks on a file when any of its threads closes that file.
   */
  private static synchronized boolean append(Path path, long number, byte[] block)
      throws IOException {
    try (FileChannel lockFile =
            FileChannel.open(
                Path.of(path + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = lockFile.lock();
        FileChannel file =
            FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long end = end(file);
      if (newest(file, end) != number - 1) {
        return false;
      }
      ByteBuffer line = ByteBuffer.allocate(NUMBER_DIGITS_MAX + block.length + 2);
      line.put((number + " ").getBytes(StandardCharsets.US_ASCII)).put(block).put((byte) '\n');
      file.truncate(end).position(end);
      for (line.flip(); line.hasRemaining(); ) {
        file.write(line);
      }
      file.force(true);
      return true;
    }
  }

  @Override
  public void close() {}

  /**
   * Returns the offset after the last complete line. Any later bytes are an unfinished append,
   * which does not count.
   */
  private static long end(FileChannel file) throws IOException {
    return lineStart(file, file.size());
  }

  private static long newest(FileChannel file, long end) throws IOException {
    return end == 0 ? 0 : numberAt(file, lineStart(file, end - 1));
  }

  /** Returns the offset of a block's line, by binary search over the ascending block numbers. */
  private static long find(FileChannel file, long number, long end) throws IOException {
    long low = 0;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      long start = lineStart(file, middle);
      long found = numberAt(file, start);
      if (found == number) {
        return start;
      } else if (found < number) {
        low = middle + 1;
      } else {
        high = start;
      }
    }
    throw new IOException("there is no block " + number);
  }

  /** Returns the offset at which the line that contains the given position starts. */
  private static long lineStart(FileChannel file, long position) throws IOException {
    for (long to = position; to > 0; to -= CHUNK_BYTES) {
      long from = Math.max(0, to - CHUNK_BYTES);
      byte[] chunk = bytes(file, from, (int) (to - from));
      for (int i = chunk.length; i > 0; i--) {
        if (chunk[i - 1] == '\n') {
          return from + i;
        }
      }
    }
    return 0;
  }

  private static long numberAt(FileChannel file, long start) throws IOException {
    String digits =
        new String(bytes(file, start, NUMBER_DIGITS_MAX + 1), StandardCharsets.US_ASCII);
    try {
      return Long.parseLong(digits.substring(0, Math.max(0, digits.indexOf(' '))));
    } catch (NumberFormatException e) {
      throw new IOException("the line at byte " + start + " does not begin with a number", e);
    }
  }

  private static byte[] bytes(FileChannel file, long from, int count) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(count);
    int read;
    do {
      read = file.read(buffer, from + buffer.position());
    } while (read > 0);
    return Arrays.copyOf(buffer.array(), buffer.position());
  }
}
