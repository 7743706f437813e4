package dev.mallard.node.api.route;

import dev.mallard.node.api.json.IndexJson;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.text.Plural;
import dev.mallard.text.TextTable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of the plain-text status that shows the message index's progress and gaps. */
final class IndexText {
  private IndexText() {}

  static String of(List<IndexJson> streams) {
    TextTable table = new TextTable(List.of("INDEX", "MESSAGES", "HISTORY", "GAPS"));
    for (IndexJson stream : streams) {
      String gaps =
          Stream.concat(sizes(stream.entryGaps(), "message"), sizes(stream.blockGaps(), "block"))
              .collect(Collectors.joining(", "));
      String extent = gaps.isEmpty() ? "complete" : "partial";
      table.row(
          stream.stream(),
          stream.count().map(count -> stream.indexed() + " of " + count).orElse("-"),
          stream.filling() ? "indexing" : extent,
          gaps);
    }
    return streams.isEmpty() ? "" : "\n" + table;
  }

  /** Returns the total size of the gaps for each reason, such as "5 blocks pruned". */
  private static Stream<String> sizes(List<IndexJson.Gap> gaps, String unit) {
    return Stream.of(IndexStatus.Reason.values())
        .map(IndexStatus.Reason::label)
        .flatMap(reason -> {
          long size =
              gaps.stream()
                  .filter(gap -> gap.reason().equals(reason))
                  .mapToLong(gap -> gap.last() - gap.first() + 1)
                  .sum();
          return size == 0 ? Stream.empty() : Stream.of(Plural.of(size, unit) + " " + reason);
        });
  }
}
