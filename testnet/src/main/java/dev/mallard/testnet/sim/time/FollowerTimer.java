package dev.mallard.testnet.sim.time;

import dev.mallard.chain.ChainConnector;
import dev.mallard.follow.ChainFollower;

/** Drives a node's follower of its chain in virtual time: at hints, and when it asks to. */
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

  /** Begins to poll, and listens for new heads. */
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

  /** Look soon. */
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
            if (mine == planned) { // nobody woke it meanwhile
              lookAfter(wait);
            }
          }
        });
  }
}
