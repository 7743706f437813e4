package dev.mallard.picsou.internal.kv;

import java.nio.charset.StandardCharsets;

/**
 * A RocksDB column family, whose name is part of the on-disk format. {@link StoreDatabase} looks a
 * family up by object identity and not by name, so only code that can access the original {@code
 * Family} instance can reach its records.
 */
public sealed class Family permits Column {
  /**
   * The default column family, which RocksDB requires. The message index stores its bundles there.
   */
  public static final Family DEFAULT = new Family("default", Size.SMALL);

  /**
   * The size class of a family's memtable, which limits how much it buffers in memory before a
   * flush.
   */
  public enum Size {
    SMALL,
    LARGE
  }

  private final String title;
  private final Size size;

  public Family(String title, Size size) {
    this.title = title;
    this.size = size;
  }

  /** Returns the family's name, as used on disk and in error messages. */
  public String title() {
    return title;
  }

  Size size() {
    return size;
  }

  /** Returns the family's name in UTF-8, as RocksDB expects it. */
  public byte[] titleBytes() {
    return title.getBytes(StandardCharsets.UTF_8);
  }
}
