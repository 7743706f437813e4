package dev.mallard.operations.flow.price;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.Optional;

/** Words the warning that a stream's range of allowed prices has moved to {@code range}. */
public record RangeNotice(RsmId source, RsmId destination, PriceRange range, Instant time) {
  private static final String HOLDER_ADVICE =
      "; repeated moves can make leaving unaffordable, so holders who do not trust the"
          + " administrator should return wrapped tokens to their origin chain";

  /**
   * Returns the warning that the range of allowed prices has moved. It includes advice for token
   * holders if tokens can have been transferred over the connection.
   */
  public Notice moved(boolean hasTokens) {
    return notice("moved at " + time, hasTokens ? HOLDER_ADVICE : "");
  }

  /**
   * Returns the warning for a change of the range of allowed prices, if the RPC cannot tell whether
   * the range was moved or set for the first time.
   */
  public Notice setOrMoved() {
    return notice(
        "was first set or moved at "
            + time
            + " (the RPC lacks the log needed to distinguish the two)",
        "");
  }

  private Notice notice(String event, String advice) {
    PriceRange.Interval wei = range.weiPerGas();
    String text =
        ("the price range of messages from "
                + chainLabel(source)
                + " to "
                + chainLabel(destination))
            + (" "
                + event
                + ", and is now "
                + Amounts.gwei(wei.min())
                + " to "
                + Amounts.gwei(wei.max())
                + " per gas")
            + advice;
    return new Notice(Kind.PRICE_RANGE, Optional.of(destination), Optional.empty(), text);
  }
}
