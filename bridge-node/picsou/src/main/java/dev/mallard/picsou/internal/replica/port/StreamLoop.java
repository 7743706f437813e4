package dev.mallard.picsou.internal.replica.port;

/**
 * The event loop of a stream's source or destination end on one replica. It drives that end's state
 * machines one step at a time, so that none of them needs a lock (docs/internals/ARCHITECTURE.md).
 * Nothing that blocks runs on it. A node implements it with a thread, the simulator in virtual
 * time.
 *
 * <p>Work from peers ({@link #offer}) is refused beyond a limit. Completions of work that the loop
 * itself has requested ({@link #post}) are always accepted; the protocol's flow control bounds
 * their number.
 */
public interface StreamLoop extends AutoCloseable {
  /**
   * The interval between a stream's status snapshots, in milliseconds. Snapshots are taken at timer
   * ticks, so a snapshot's age may exceed this interval by one tick.
   */
  int STATUS_MILLIS = 100;

  /** The component that a loop drives. Its methods run on the loop. */
  interface Handler {
    /** Handles a timer tick. */
    void onTick(long nowMillis);

    /**
     * Returns whether the handler has no work in progress, so that the loop may tick less often.
     */
    boolean isIdle();

    /**
     * Handles the loop's permanent halt, caused by a bug, a failed journal write, or data that
     * conflicts with the stored state.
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
   * Queues work that originates from a peer, and returns false if the queue is full or the loop has
   * ended.
   *
   * @param done runs once if the work was accepted: after the work, or instead of it if the loop
   *     ends first
   */
  boolean offer(Runnable work, Runnable done);

  /**
   * Queues a task of the node's own, such as handling a worker's result. Unlike {@link #offer},
   * this applies no backpressure. Drops the task if the loop has ended.
   */
  void post(Runnable completion);

  /**
   * Halts the stream permanently, because continuing could do harm, as after a failed journal
   * write. No task starts after this call. Thread-safe.
   */
  void halt(Throwable cause);

  /** Returns the number of queued tasks, for metrics. */
  int waiting();

  @Override
  void close();
}
