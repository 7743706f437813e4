package dev.mallard.operations.family.model.price;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

/** A price feed's newest answer, which may be stale or not positive. */
public record FeedAnswer(BigDecimal value, Instant updatedAt) {
  /**
   * Returns the value.
   *
   * @throws IOException if it is not positive, or its time is more than {@code ageMax} from now
   */
  public BigDecimal usableValue(BridgeAddress feed, Instant now, Duration ageMax)
      throws IOException {
    if (value.signum() <= 0) {
      throw new IOException("the feed " + feed.toHex() + " gives no positive price");
    }
    if (Duration.between(updatedAt, now).abs().compareTo(ageMax) > 0) {
      throw new IOException("the feed " + feed.toHex() + " was last updated at " + updatedAt);
    }
    return value;
  }
}
