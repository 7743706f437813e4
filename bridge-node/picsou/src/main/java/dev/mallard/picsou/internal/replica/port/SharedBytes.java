package dev.mallard.picsou.internal.replica.port;

/**
 * A memory budget, in bytes, that several streams share ([G-4]). Each stream has an equal reserve,
 * so a stalled stream cannot stop the others. Beyond its reserve a stream borrows from a common
 * pool, so a single busy stream can use more than its equal share. Thread-safe.
 */
public final class SharedBytes {
  private final long reservedBytes;
  private final long poolBytes;
  private long reserve;
  private long borrowed;

  /**
   * Creates a budget that divides {@code reservedBytes} equally among the streams, and has a common
   * pool of {@code poolBytes}.
   */
  public SharedBytes(long reservedBytes, long poolBytes, int streams) {
    this.reservedBytes = reservedBytes;
    this.poolBytes = poolBytes;
    divideAmong(streams);
  }

  /** Changes the number of streams. A stream's loan follows at its next change of usage. */
  public synchronized void divideAmong(int streams) {
    reserve = reservedBytes / Math.max(1, streams);
  }

  /** Creates the object through which one stream tracks its usage of this budget. */
  public Account open() {
    return new Account();
  }

  private long borrowedFor(long held) {
    return Math.max(0, held - reserve);
  }

  /** One stream's usage of the budget. */
  public final class Account {
    private long held;
    private long loan;
    private boolean isClosed;

    private Account() {}

    /**
     * Returns whether the stream may use {@code bytes} more. A stream that holds nothing may always
     * take one bundle of any size.
     */
    public boolean hasCapacity(long bytes) {
      synchronized (SharedBytes.this) {
        long more = borrowedFor(held + bytes) - loan;
        return held == 0 || more <= 0 || borrowed + more <= poolBytes;
      }
    }

    /** Adds to the stream's usage, even beyond the budget. A negative value releases bytes. */
    public void add(long bytes) {
      synchronized (SharedBytes.this) {
        set(held + bytes);
      }
    }

    /** Sets the stream's total usage. */
    public void set(long bytes) {
      synchronized (SharedBytes.this) {
        held = isClosed ? 0 : bytes;
        borrowed += borrowedFor(held) - loan;
        loan = borrowedFor(held);
      }
    }

    /** Releases the stream's usage, and ignores later changes. */
    public void close() {
      synchronized (SharedBytes.this) {
        isClosed = true;
        set(0);
      }
    }
  }
}
