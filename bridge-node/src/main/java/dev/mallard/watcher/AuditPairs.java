package dev.mallard.watcher;

import dev.mallard.operations.family.model.audit.AuditReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives each of several repeated audits one endpoint of each chain. An audit keeps its pair while
 * that reaches a verdict. The others try the remaining pairs in turn, so that working endpoints
 * find each other. Thread-safe, but one audit's runs must not overlap.
 */
final class AuditPairs {
  /** How many turns an audit waits for an endpoint that another is trying. */
  static final int WAITS_MAX = 3;

  private final int size;

  /** All pairs, beginning with the one that has waited longest for its turn. */
  private final SequencedSet<Pair> queue = new LinkedHashSet<>();

  private final Map<Integer, Pair> kept = new HashMap<>();
  private final Map<Integer, Pair> onTrial = new HashMap<>();
  private final Map<Integer, Integer> waits = new HashMap<>();

  record Pair(AuditedEndpoint first, AuditedEndpoint second) {
    boolean overlaps(Pair other) {
      return first.equals(other.first) || second.equals(other.second);
    }
  }

  /** A report, and an alert for each stream whose last bundle has a false number. */
  record Result(Pair pair, AuditReport report, List<Alert> falseBundles) {
    boolean hasVerdict() {
      return report.isOk() || !report.mismatches().isEmpty();
    }
  }

  AuditPairs(List<AuditedEndpoint> first, List<AuditedEndpoint> second) {
    size = Math.min(first.size(), second.size());
    for (int shift = 0; shift < second.size(); shift++) {
      for (int i = 0; i < first.size(); i++) {
        queue.add(new Pair(first.get(i), second.get((i + shift) % second.size())));
      }
    }
  }

  /** Returns the numbers of the audits. */
  List<Integer> audits() {
    return IntStream.range(0, size).boxed().toList();
  }

  Result run(int audit) throws IOException {
    Pair pair = take(audit);
    boolean hasVerdict = false;
    try {
      AuditReport report = pair.first().auditWith(pair.second());
      Result result =
          new Result(
              pair,
              report,
              Stream.of(pair.first(), pair.second())
                  .flatMap(one -> one.falseBundle().stream())
                  .toList());
      hasVerdict = result.hasVerdict();
      return result;
    } finally {
      finish(audit, pair, hasVerdict);
    }
  }

  synchronized Pair take(int audit) throws IOException {
    Pair own = kept.get(audit);
    if (own != null) {
      return own;
    }
    List<Pair> candidates =
        queue.stream().filter(pair -> kept.values().stream().noneMatch(pair::overlaps)).toList();
    Pair next =
        candidates.stream()
            .filter(pair -> onTrial.values().stream().noneMatch(pair::overlaps))
            .findFirst()
            .orElseThrow();
    // Without waiting, two slow audits could hold one working endpoint each forever.
    if (!next.equals(candidates.getFirst()) && waits.merge(audit, 1, Integer::sum) <= WAITS_MAX) {
      throw new IOException("it is waiting for a slow endpoint");
    }
    waits.remove(audit);
    queue.addLast(next);
    onTrial.put(audit, next);
    return next;
  }

  synchronized void finish(int audit, Pair pair, boolean hasVerdict) {
    onTrial.remove(audit);
    if (hasVerdict) {
      kept.put(audit, pair);
    } else {
      kept.remove(audit);
    }
  }

  /** Returns results in which no endpoint counts twice, and prefers those with a verdict. */
  static List<Result> independent(List<Result> results) {
    List<Result> chosen = new ArrayList<>();
    for (Result next :
        results.stream().sorted(Comparator.comparing(Result::hasVerdict).reversed()).toList()) {
      if (chosen.stream().noneMatch(one -> one.pair().overlaps(next.pair()))) {
        chosen.add(next);
      }
    }
    return chosen;
  }
}
