package dev.mallard.bridge.family.model.price;

import java.math.BigDecimal;
import java.time.Instant;

/** A price feed's newest answer, which may be stale or not positive. */
public record FeedAnswer(BigDecimal value, Instant updatedAt) {}
