package dev.mallard.testnet.sim.time;

import dev.mallard.chain.ChainConnector;
import dev.mallard.follow.ChainFollower;

/**
 * Polls a node's chain follower in virtual time: on each new-head notification, and after the
 * interval that the follower requests.
 */
public final class FollowerTimer {
  private final Timeline time;
  private final ChainConnector chain;
  private final ChainFollower follower;
  private int planned;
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
    lookAfter(0);
  }

  private void lookAfter(long millis) {
    int mine = ++planned;
    time.after(
        millis,
        () -> {
          if (mine == planned && !isClosed) {
            boolean hinted = isHinted;
            isHinted = false;
            int wait = follower.look(hinted);
            if (mine == planned) { // No wake-up has scheduled another poll meanwhile.
              lookAfter(wait);
            }
          }
        });
  }
}
