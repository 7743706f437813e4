package dev.mallard.store.kv;

import java.nio.charset.StandardCharsets;

/**
 * A column family; its title is part of the format. A database knows a family by this object and
 * not by its title, so only code that can name the constant reaches its records.
 */
public sealed class Family permits Column {
  /** RocksDB wants it; stays empty. */
  public static final Family DEFAULT = new Family("default", Size.SMALL);

  /** How much a family may keep in memory before it is written out. */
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

  /** Its name on disk and in errors. */
  public String title() {
    return title;
  }

  Size size() {
    return size;
  }

  /** Its name as RocksDB takes it. */
  public byte[] titleBytes() {
    return title.getBytes(StandardCharsets.UTF_8);
  }
}
