package dev.mallard.testnet.sim.time;

import dev.mallard.chain.ChainConnector;
import dev.mallard.node.follow.ChainFollower;

/**
 * Polls a node's chain follower in virtual time: on each new-head notification, and after the
 * interval that the follower requests.
 */
public final class FollowerTimer {
  private final Timeline time;
  private final ChainConnector chain;
  private final ChainFollower follower;
  private int latestPollId;
  private boolean isHinted;
  private boolean isClosed;

  public FollowerTimer(Timeline time, ChainConnector chain, ChainFollower follower) {
    this.time = time;
    this.chain = chain;
    this.follower = follower;
  }

  /** Starts polling and subscribes to new-head notifications. */
  public void start() {
    chain.onHeadHint(() -> {
      isHinted = true;
      wake();
    });
    wake();
  }

  /** Stops polling. */
  public void close() {
    isClosed = true;
  }

  /** Schedules an immediate poll, which replaces the pending poll. */
  public void wake() {
    pollAfter(0);
  }

  private void pollAfter(long millis) {
    int pollId = ++latestPollId;
    time.after(
        millis,
        () -> {
          if (pollId == latestPollId && !isClosed) {
            boolean hinted = isHinted;
            isHinted = false;
            int wait = follower.poll(hinted);
            if (pollId == latestPollId) { // wake() was not called during the poll.
              pollAfter(wait);
            }
          }
        });
  }
}
