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
 * Assigns a pair of RPC endpoints, one of each chain, to each of the audits that run repeatedly and
 * in parallel. An audit keeps its pair as long as it reaches a verdict, which is a pass or a
 * mismatch. The other audits try the remaining pairs in turn, so that working endpoints end up
 * paired. Thread-safe, but one audit's runs must not overlap.
 */
final class AuditPairs {
  /**
   * How many runs an audit skips while another audit is trying an endpoint of the pair that is next
   * in the queue.
   */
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

  /**
   * The result of one audit. {@code falseBundles} has an alert for each stream whose last accepted
   * bundle has a wrong sequence number, judging by the source chain's entries.
   */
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

  /** Returns the indexes that identify the parallel audits, counted from 0. */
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
    // Wait for the pair at the head of the queue. Otherwise two slow audits could each hold one of
    // the working endpoints forever, and those two would never be paired.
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

  /**
   * Returns a subset of the results in which no two share an RPC endpoint. It prefers the audits
   * that have passed or found a mismatch to the inconclusive ones.
   */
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
