package dev.mallard.replica;

/**
 * Bytes that several streams share ([G-4]). Each has an equal reserve, so a stalled stream cannot
 * stop the others; beyond it they borrow from one pool, so a single busy stream can fill its
 * window. Any thread.
 */
public final class SharedBytes {
  private final long reserve;
  private final long poolBytes;
  private long borrowed;

  /** With reserves that add up to {@code reservedBytes}. */
  public SharedBytes(long reservedBytes, long poolBytes, int streams) {
    this.reserve = reservedBytes / Math.max(1, streams);
    this.poolBytes = poolBytes;
  }

  /** For one more stream. */
  public Account open() {
    return new Account();
  }

  private long loan(long held) {
    return Math.max(0, held - reserve);
  }

  /** What one stream holds. */
  public final class Account {
    private long held;

    private Account() {}

    /** Whether it may take so many more. A stream that holds nothing may take any one bundle. */
    public boolean hasRoom(long bytes) {
      synchronized (SharedBytes.this) {
        long more = loan(held + bytes) - loan(held);
        return held == 0 || more == 0 || borrowed + more <= poolBytes;
      }
    }

    /** Counts bytes whether there is room or not; negative ones are returned. */
    public void add(long bytes) {
      synchronized (SharedBytes.this) {
        set(held + bytes);
      }
    }

    /** It holds so many now. */
    public void set(long bytes) {
      synchronized (SharedBytes.this) {
        borrowed += loan(bytes) - loan(held);
        held = bytes;
      }
    }
  }
}
