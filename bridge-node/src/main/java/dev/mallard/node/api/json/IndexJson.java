package dev.mallard.node.api.json;

import dev.mallard.node.status.IndexStatus;
import java.util.List;
import java.util.Optional;

/**
 * The gaps of one stream's message index, as the OpenAPI schema {@code StreamIndex} defines them.
 */
public record IndexJson(
    String stream,
    boolean filling,
    Optional<Long> count,
    long indexed,
    List<Gap> entryGaps,
    List<Gap> blockGaps) {
  private static final int GAPS_MAX = 100;

  /** An inclusive range of entries or blocks. */
  public record Gap(long first, long last, String reason) {}

  static IndexJson of(IndexStatus.StreamIndex index) {
    return new IndexJson(
        index.stream().toString(),
        index.isFilling(),
        index.count().stream().boxed().findFirst(),
        index.count().orElse(0) - index.entryGaps().stream().mapToLong(IndexStatus.Gap::size).sum(),
        newest(index.entryGaps()),
        newest(index.blockGaps()));
  }

  private static List<Gap> newest(List<IndexStatus.Gap> gaps) {
    return gaps.stream()
        .skip(Math.max(0, gaps.size() - GAPS_MAX))
        .map(gap -> new Gap(gap.first(), gap.last(), gap.reason().label()))
        .toList();
  }
}
