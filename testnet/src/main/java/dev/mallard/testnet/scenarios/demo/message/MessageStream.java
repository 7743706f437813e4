package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.scenarios.demo.message.ChainHistory.Result;
import dev.mallard.testnet.scenarios.demo.token.TokenOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * One direction between two chains: the messages that were submitted, and what both chains record.
 */
record MessageStream(
    StreamId id, List<MessageOrder> orders, ChainHistory source, ChainHistory destination) {
  /**
   * Everything that the chains record of one message.
   *
   * @param calls how often the accepting recipient got its payload
   */
  record Trace(
      String name,
      MessageOrder order,
      Optional<ChainHistory.Sent> sent,
      List<Result> outcomes,
      long calls,
      List<Result> receipts,
      List<Result> answers) {
    boolean isReported() {
      return !receipts.isEmpty() && !answers.isEmpty();
    }

    boolean has(Outcome outcome) {
      return outcomes.stream().anyMatch(result -> result.outcome() == outcome);
    }
  }

  List<Trace> traces() {
    Map<String, ChainHistory.Sent> entries = new HashMap<>();
    source.sent().forEach(sent -> entries.putIfAbsent(sent.payload().toHexString(), sent));
    Map<String, Long> calls =
        destination.calls().stream()
            .collect(Collectors.groupingBy(Bytes::toHexString, Collectors.counting()));
    Map<Long, List<Result>> outcomes = byIndex(destination.settled());
    Map<Long, List<Result>> receipts = byIndex(source.receipts());
    Map<Long, List<Result>> answers = byIndex(source.answers());
    List<Trace> traces = new ArrayList<>();
    for (MessageOrder order : orders) {
      String payload = order.payload().toHexString();
      Optional<ChainHistory.Sent> sent = Optional.ofNullable(entries.get(payload));
      long index = sent.map(ChainHistory.Sent::index).orElse(0L);
      traces.add(
          new Trace(
              sent.isPresent() ? id + "-" + index : "unsent message " + order.number(),
              order,
              sent,
              outcomes.getOrDefault(index, List.of()),
              calls.getOrDefault(payload, 0L),
              receipts.getOrDefault(index, List.of()),
              answers.getOrDefault(index, List.of())));
    }
    return traces;
  }

  static List<Trace> traces(List<MessageStream> streams) {
    return streams.stream().flatMap(stream -> stream.traces().stream()).toList();
  }

  static Map<Long, List<Result>> byIndex(List<Result> results) {
    return results.stream().collect(Collectors.groupingBy(Result::index));
  }

  /** Returns whether a transfer was executed, or its failure has reached its source. */
  boolean isSettled(TokenOrder transfer) {
    Set<Long> settled =
        Stream.concat(
                destination.settled().stream()
                    .filter(result -> result.outcome() == Outcome.EXECUTED),
                source.answers().stream())
            .map(Result::index)
            .collect(Collectors.toSet());
    return source.sent().stream()
        .anyMatch(sent -> transfer.matches(sent.payload()) && settled.contains(sent.index()));
  }

  /** Returns whether every entry has an outcome. */
  boolean isDrained() {
    Set<Long> settled = byIndex(destination.settled()).keySet();
    return source.sent().stream().allMatch(sent -> settled.contains(sent.index()));
  }
}
