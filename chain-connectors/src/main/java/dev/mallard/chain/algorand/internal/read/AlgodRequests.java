package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Fence;
import dev.mallard.chain.internal.Agreement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Sends one request to several algods, so that a slow one cannot hold up the others. A request that
 * is no longer needed runs until its timeout. A {@link Fence}, which stops a call that the watchdog
 * has abandoned, does not reach the requests' own threads. So the calling thread checks it whenever
 * it starts a request or waits for one. An instance serves a single read.
 *
 * @param <T> a response
 */
final class AlgodRequests<T> {
  /** How long a read waits for an algod that it can do without. This is less than a round. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final Attempt<T> attempt;
  private final List<AlgodMember> running = new ArrayList<>();
  private final CompletionService<Reply<T>> replies =
      new ExecutorCompletionService<>(task -> Thread.ofVirtual().name("algod-quorum").start(task));

  /** A request that returns empty if the algod gives no usable response. */
  @FunctionalInterface
  interface Attempt<T> {
    Optional<T> at(AlgodMember member) throws ChainUnavailableException;
  }

  private record Reply<T>(AlgodMember member, Optional<T> response) {}

  AlgodRequests(Attempt<T> attempt) {
    this.attempt = attempt;
  }

  /** Asks all algods at once. After {@code enough} responses, the others get a grace period. */
  Map<AlgodMember, T> fromAll(List<AlgodMember> members, int enough)
      throws ChainUnavailableException {
    members.forEach(this::start);
    Map<AlgodMember, T> responses = new LinkedHashMap<>();
    while (!running.isEmpty()) {
      Optional<Reply<T>> reply = next(responses.size() >= enough);
      if (reply.isEmpty()) {
        running.forEach(AlgodMember::onOvertaken);
        break;
      }
      reply.get().response().ifPresent(response -> responses.put(reply.get().member(), response));
    }
    return responses;
  }

  /**
   * Asks one algod after another until enough of them agree. If an algod is slow, the next is asked
   * without waiting for it.
   */
  Optional<T> untilAgreed(List<AlgodMember> members, Agreement<AlgodMember, T> agreement)
      throws ChainUnavailableException {
    Iterator<AlgodMember> spare = members.iterator();
    while (spare.hasNext() || !running.isEmpty()) {
      if (spare.hasNext()) {
        start(spare.next());
      }
      Optional<Reply<T>> reply = next(spare.hasNext());
      Optional<T> agreed =
          reply.flatMap(
              each -> each.response().flatMap(value -> agreement.add(each.member(), value)));
      if (agreed.isPresent()) {
        members.subList(0, members.indexOf(reply.orElseThrow().member())).stream()
            .filter(running::contains)
            .forEach(AlgodMember::onOvertaken);
        return agreed;
      }
    }
    return Optional.empty();
  }

  private void start(AlgodMember member) {
    running.add(member);
    var _ = Fence.request(() -> replies.submit(() -> new Reply<>(member, ask(member))));
  }

  /**
   * Asks one algod. If its response makes a decoder throw, that algod is marked faulty and the
   * result is empty, so that the read goes on with the others.
   */
  Optional<T> ask(AlgodMember member) throws ChainUnavailableException {
    try {
      return attempt.at(member);
    } catch (RuntimeException e) {
      member.onUnexpected(e);
      return Optional.empty();
    }
  }

  private Optional<Reply<T>> next(boolean isOptional) throws ChainUnavailableException {
    try {
      Optional<Future<Reply<T>>> done =
          Fence.request(() ->
              isOptional
                  ? Optional.ofNullable(replies.poll(GRACE.toNanos(), TimeUnit.NANOSECONDS))
                  : Optional.of(replies.take()));
      if (done.isEmpty()) {
        return Optional.empty();
      }
      Reply<T> reply = done.orElseThrow().get();
      running.remove(reply.member());
      return Optional.of(reply);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChainUnavailableException("interrupted while waiting for algod", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ChainUnavailableException unavailable) {
        throw unavailable;
      }
      throw new IllegalStateException("a request to algod ended unexpectedly", e);
    }
  }
}
