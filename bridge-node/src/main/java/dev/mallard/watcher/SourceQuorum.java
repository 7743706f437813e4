package dev.mallard.watcher;

import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.evidence.Sighting;
import dev.mallard.watcher.view.ChainView;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks against the source's endpoints the stream positions that one endpoint of the destination
 * shows for the Inbox, and combines their responses. Each endpoint of the destination has its own
 * instance, so a position that is slow to check delays no other endpoint's checks.
 */
final class SourceQuorum {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final WatchContext context;
  private final Poller<ChainView, Map<Sighting, SourceCheck.Result>> poller;
  private List<Poller.Result<ChainView, Map<Sighting, SourceCheck.Result>>> results = List.of();

  SourceQuorum(WatchContext context, List<ChainView> endpoints) {
    this.context = context;
    this.poller = new Poller<>(context, endpoints, TIMEOUT);
  }

  /** Starts to check the positions, unless an endpoint was asked less than {@code interval} ago. */
  void ask(List<Sighting> sightings, Duration interval) {
    Duration margin = context.settings().clockMargin();
    Map<Sighting, Instant> sentBy = new LinkedHashMap<>();
    for (Sighting sighting : sightings) {
      // An entry that the source lacks may just not be finalized yet. So count it as forged only
      // once the allowed clock difference has also passed on the watcher's own clock, whatever the
      // source's timestamps say.
      sentBy.put(
          sighting,
          context.hasPassed(margin, sighting.seenAt()) ? sighting.sentBy(margin) : Instant.MAX);
    }
    poller.start(interval, source -> check(source, sentBy));
  }

  /** Waits briefly for responses, and takes those that have arrived. */
  static void collect(List<SourceQuorum> all) {
    Poller.await(all.stream().map(one -> one.poller).toList());
    all.forEach(one -> one.results = one.poller.results());
  }

  /**
   * Checks each Inbox position through one of the source's RPC endpoints. It throws only if all
   * checks fail, so that one failure does not hide the other results.
   */
  private static Map<Sighting, SourceCheck.Result> check(
      ChainView source, Map<Sighting, Instant> sentBy) throws IOException {
    Map<Sighting, SourceCheck.Result> found = new HashMap<>();
    IOException failure = null;
    for (Map.Entry<Sighting, Instant> asked : sentBy.entrySet()) {
      try {
        found.put(asked.getKey(), source.check(asked.getKey().accepted(), asked.getValue()));
      } catch (IOException unread) {
        failure = unread;
      }
    }
    if (failure != null && found.isEmpty()) {
      throw failure;
    }
    return found;
  }

  /**
   * Returns the outcome on which a quorum agrees. It is pending if there is none, or if one quorum
   * confirms the position and another refutes it.
   */
  SourceCheck.Outcome outcome(Sighting sighting) {
    List<Proof.Response> refutations = refutations(sighting);
    boolean isRefuted = refutations.size() >= context.quorum();
    if (hasQuorum(sighting, SourceCheck.Outcome.GENUINE)) {
      return isRefuted ? SourceCheck.Outcome.PENDING : SourceCheck.Outcome.GENUINE;
    }
    if (isRefuted) {
      return refutations.getFirst().result().outcome();
    }
    return hasQuorum(sighting, SourceCheck.Outcome.UNREADABLE)
        ? SourceCheck.Outcome.UNREADABLE
        : SourceCheck.Outcome.PENDING;
  }

  List<Proof.Response> refutations(Sighting sighting) {
    return responses(sighting).filter(one -> one.result().outcome().isProof()).toList();
  }

  private boolean hasQuorum(Sighting sighting, SourceCheck.Outcome outcome) {
    return responses(sighting).filter(one -> one.result().outcome() == outcome).count()
        >= context.quorum();
  }

  private Stream<Proof.Response> responses(Sighting sighting) {
    return results.stream()
        .flatMap(result ->
            result
                .value()
                .map(found -> found.get(sighting))
                .map(found -> new Proof.Response(result.endpoint().name(), found))
                .stream());
  }

  /** Says what each endpoint has returned for a position. */
  String describe(Sighting sighting) {
    Stream<String> failures =
        results.stream()
            .filter(result -> result.value().isEmpty())
            .map(result -> result.endpoint().name() + " failed (" + result.error() + ")");
    String text =
        Stream.concat(responses(sighting).map(SourceQuorum::describe), failures)
            .collect(Collectors.joining("; "));
    return text.isEmpty() ? "no endpoint has responded yet" : text;
  }

  private static String describe(Proof.Response response) {
    SourceCheck.Result result = response.result();
    return response.endpoint()
        + switch (result.outcome()) {
          case GENUINE -> " confirms them";
          case CONFLICT, ABSENT -> " refutes them";
          case PENDING ->
              " lacks them in its finalized block " + result.block() + " of " + result.time();
          case UNREADABLE -> " has pruned them, or they are too far back";
        };
  }
}
