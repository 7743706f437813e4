package dev.mallard.watcher.view;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The destination's endpoints that show a reason to pause. Only they decide whether a pause would
 * protect anything, because another endpoint may already show the recovered Inbox.
 *
 * @param observations by the endpoint's index
 */
public record Witnesses(Map<Integer, ChainView.Observation> observations, int quorum) {
  public boolean isQuorum() {
    return observations.size() >= quorum;
  }

  public List<Integer> endpoints() {
    return observations.keySet().stream().sorted().toList();
  }

  /**
   * Returns whether the Inbox still trusts the remote validator set, or that set expired at most
   * {@code recently} ago. It returns false while the Inbox is being rewound.
   */
  public boolean isOpen(Duration recently) {
    return agree(seen ->
        !seen.trust().isRewinding()
            && Duration.between(seen.trust().trustedUntil(), seen.time()).compareTo(recently) <= 0);
  }

  /** Returns whether the validators who signed the suspect entries can still cause new payouts. */
  public boolean allowsNewPayouts() {
    return isOpen(Duration.ZERO) || agree(ChainView.Observation::paysAfterExpiry);
  }

  private boolean agree(Predicate<ChainView.Observation> test) {
    return observations.values().stream().filter(test).count() >= quorum;
  }
}
