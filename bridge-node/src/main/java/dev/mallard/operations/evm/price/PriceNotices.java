package dev.mallard.operations.evm.price;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.flow.price.RangeNotice;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads two kinds of governance warnings about one chain's message prices: the range of allowed
 * prices has moved, or {@code messageGas} is far from the recommended value. Results are cached for
 * up to an hour, during which a read only checks that the stream's {@link PriceBounds} are
 * unchanged. Not thread-safe.
 */
public final class PriceNotices {
  /**
   * How long a result is cached. It must expire even if the Outbox's {@link PriceBounds} are
   * unchanged, because the validator sets can change, and a move of the {@link PriceRange} is
   * reported for only 30 days.
   */
  private static final Duration REFRESH = Duration.ofHours(1);

  /** How long a result is cached after the RPC failed to return a log. */
  private static final Duration RETRY = Duration.ofMinutes(10);

  private final Map<RsmId, Result> results = new HashMap<>();

  private record Result(
      PriceBounds bounds, Instant expiresAt, boolean isCertain, List<Notice> notices) {
    Result until(Instant time) {
      return new Result(bounds, time, isCertain, notices);
    }
  }

  /**
   * Returns the price warnings for the stream to a remote chain.
   *
   * <p>A failed log search does not throw, because that would hide the chain's other governance
   * warnings. Without the logs, however, the first setting of the allowed price range looks like a
   * move of the range. To avoid that false warning, the last successful result is reused if the
   * {@link PriceBounds} are unchanged and the range was set or moved in the last 30 days.
   */
  public List<Notice> read(PinnedChain source, RsmId remote, Instant now) throws IOException {
    Optional<PriceBounds> bounds = OutboxTerms.bounds(source, BigInteger.valueOf(remote.value()));
    if (bounds.isEmpty()) {
      return List.of();
    }
    @Nullable Result last = results.get(remote);
    if (last != null && last.bounds().equals(bounds.get()) && !now.isAfter(last.expiresAt())) {
      return last.notices();
    }
    Result found = examine(source, remote, bounds.get(), now);
    Result next = found.isCertain() ? found : afterFailedSearch(last, found, now);
    results.put(remote, next);
    return next.notices();
  }

  /** Returns whether a cached result has expired, so that {@link #read} would search again. */
  public boolean isSearchDue(Instant now) {
    return results.values().stream().anyMatch(result -> now.isAfter(result.expiresAt()));
  }

  /**
   * Returns the result to cache after a failed log search. The previous result is kept if its
   * search succeeded, the price bounds are unchanged, and the price range was set or moved in the
   * last 30 days. Otherwise {@code uncertain}, the result of the failed search, is used.
   */
  private static Result afterFailedSearch(@Nullable Result last, Result uncertain, Instant now) {
    if (last == null) {
      return uncertain.until(now); // Expire at once, so that the next read searches again.
    }
    boolean isLastStillTrue =
        last.isCertain()
            && last.bounds().equals(uncertain.bounds())
            && isMoveRecent(last.bounds(), now);
    return isLastStillTrue ? last.until(uncertain.expiresAt()) : uncertain;
  }

  private static boolean isMoveRecent(PriceBounds bounds, Instant now) {
    return bounds
        .rangeSetAt()
        .filter(time -> time.plus(PriceBounds.RANGE_INTERVAL).isAfter(now))
        .isPresent();
  }

  private static Result examine(PinnedChain source, RsmId remote, PriceBounds bounds, Instant now) {
    BigInteger destination = BigInteger.valueOf(remote.value());
    PriceHistory history = new PriceHistory(source, destination);
    String stream = "messages from " + chainLabel(source.id()) + " to " + chainLabel(remote);
    List<Notice> notices = new ArrayList<>();
    boolean isCertain = true;
    Optional<Instant> recent = bounds.rangeSetAt().filter(time -> isMoveRecent(bounds, now));
    if (recent.isPresent()) {
      // The Outbox stores the same timestamp for the first setting of the price range and for a
      // move. Only a first setting makes the new price the range's centre, so the range has moved
      // if none of the prices that were set at that time equals the centre.
      List<Price> set = history.setAt(recent.get());
      isCertain = !set.isEmpty();
      if (!set.contains(bounds.range().centre())) {
        RangeNotice notice = new RangeNotice(source.id(), remote, bounds.range(), recent.get());
        notices.add(
            isCertain ? notice.moved(!source.isMessagesOnly(destination)) : notice.setOrMoved());
      }
    }
    try {
      Optional<Long> gas = history.currentPrice(bounds).map(Price::messageGas);
      Optional<Long> usual = MessageGas.usual(source, destination);
      GasNeeds needs = MessageGas.needs(source.chain().stateGas());
      if (gas.isPresent()
          && usual.isPresent()
          && MessageGas.isUnusual(gas.get(), usual.get(), needs)) {
        String text =
            (stream + " are each charged a messageGas of " + gas.get())
                + (", but the two validator sets need about " + (usual.get() + needs.receiptGas()))
                + (needs.receiptGas() == 0
                    ? ""
                    : " at this chain's cost of storage; see `mallard price`");
        notices.add(new Notice(Kind.MESSAGE_GAS, Optional.of(remote), Optional.empty(), text));
      }
    } catch (IOException unavailable) {
      isCertain = false;
    }
    return new Result(
        bounds, now.plus(isCertain ? REFRESH : RETRY), isCertain, List.copyOf(notices));
  }
}
