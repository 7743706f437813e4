package dev.mallard.replica.port;

/**
 * The event loop of one side of a stream. It drives that side's state machines one step at a time,
 * so that none of them needs a lock (docs/ARCHITECTURE.md). Nothing that blocks runs on it. A node
 * implements it with a thread, the simulator in virtual time.
 *
 * <p>External work ({@link #offer}) is refused beyond a limit. Completions of work that the loop
 * itself has requested ({@link #post}) are always accepted; the windows of the state machines bound
 * their number.
 */
public interface StreamLoop extends AutoCloseable {
  /**
   * The interval between a stream's status snapshots, in milliseconds. A snapshot may be one tick
   * older than this.
   */
  int STATUS_MILLIS = 100;

  /** The component that a loop drives. Its methods run on the loop. */
  interface Handler {
    /** Handles a timer tick. */
    void onTick(long nowMillis);

    /** Returns whether nothing is outstanding, so that the loop may tick less often. */
    boolean isIdle();

    /**
     * Handles the loop's permanent halt, caused by a bug or by a contradiction that must not be
     * acted upon.
     */
    void onHalt(Throwable cause);
  }

  /** Creates event loops. */
  interface Factory {
    /** Creates a loop that has not been started. */
    StreamLoop create(String name);
  }

  /** Starts the loop. Work submitted earlier waits until this call. Call only once. */
  void start(Handler handler);

  /**
   * Returns the time of a monotonic clock, in milliseconds. Every input of this loop is stamped
   * with it.
   */
  long nowMillis();

  /**
   * Returns the wall-clock time, in milliseconds since the Unix epoch, for display and for
   * comparison with trusting periods.
   */
  long wallMillis();

  /**
   * Queues external work, and returns false if the queue is full or the loop has ended.
   *
   * @param done runs once if the work was accepted: after the work, or instead of it if the loop
   *     ends first
   */
  boolean offer(Runnable work, Runnable done);

  /** Queues the completion of work that this loop requested. Drops it if the loop has ended. */
  void post(Runnable completion);

  /**
   * Halts the stream permanently, because a contradiction was found and continuing could do harm.
   * No step begins after this call. Thread-safe.
   */
  void halt(Throwable cause);

  /** Returns the number of queued tasks, for metrics. */
  int waiting();

  @Override
  void close();
}
