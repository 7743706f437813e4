package dev.mallard.node.api.json;

import dev.mallard.node.status.Overdue;

/**
 * A warning that a stream's oldest pending message has waited much longer than usual, as the
 * OpenAPI schema {@code Overdue} defines it. It is served only to operators.
 */
public record OverdueJson(
    String stream,
    long waitedSeconds,
    String cause,
    long chain,
    String summary,
    String detail,
    String remedy) {

  static OverdueJson of(Overdue overdue) {
    return new OverdueJson(
        overdue.stream().toString(),
        overdue.waitedMillis() / 1_000,
        Json.word(overdue.cause()),
        overdue.chain().value(),
        overdue.summary(),
        overdue.reason().detail(),
        overdue.reason().remedy());
  }
}
