package dev.mallard.node.api.json;

import dev.mallard.node.status.CoverageStatus;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * The share of the local chain's stake that runs a bridge node, as the OpenAPI schema {@code
 * Coverage} defines it.
 */
public record CoverageJson(
    String state,
    Optional<String> source,
    Optional<Double> share,
    boolean isBelowTwoThirds,
    String summary,
    Optional<String> readAt,
    Optional<String> failure) {

  static CoverageJson of(CoverageStatus status) {
    return new CoverageJson(
        Json.word(status.state()),
        status.source().map(Json::word),
        status.share().map(BigDecimal::doubleValue),
        status.coverage().filter(StakeCoverage::isBelowTwoThirds).isPresent(),
        status.describe(),
        Json.unlessZero(status.readMillis()).map(Json::timeOfMillis),
        Optional.of(status.failure()).filter(text -> !text.isEmpty()));
  }
}
