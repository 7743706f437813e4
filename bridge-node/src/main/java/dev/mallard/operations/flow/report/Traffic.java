package dev.mallard.operations.flow.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The message counts of one stream, in the form of {@code mallard status --json}.
 *
 * @param error why a chain could not be read; the counts are then empty
 */
public record Traffic(
    RsmId source,
    RsmId destination,
    @JsonUnwrapped Optional<Counts> counts,
    Optional<String> error) {
  /** The counts of a stream. Entries that are accepted but {@code pending} count as in flight. */
  public record Counts(
      long sent,
      long arrived,
      long inFlight,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long pending) {}

  /** Counts the messages in each direction between the chains. */
  public static List<Traffic> read(Chains chains, List<ChainDescriptor> files) {
    List<Traffic> streams = new ArrayList<>();
    for (ChainDescriptor from : files) {
      files.stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> streams.add(count(chains, from, to)));
    }
    return streams;
  }

  private static Traffic count(Chains chains, ChainDescriptor from, ChainDescriptor to) {
    try {
      long sent = chains.openUnchecked(from).outbox().stream(to.id()).count();
      InboxStream received = chains.openUnchecked(to).inbox().stream(from.id());
      long arrived = received.accepted().count() - received.pending();
      Counts counts = new Counts(sent, arrived, Math.max(0, sent - arrived), received.pending());
      return new Traffic(from.id(), to.id(), Optional.of(counts), Optional.empty());
    } catch (IOException unreachable) {
      String error = String.valueOf(unreachable.getMessage());
      return new Traffic(from.id(), to.id(), Optional.empty(), Optional.of(error));
    }
  }

  /** Returns a table of the streams, with question marks for the counts that could not be read. */
  public static List<String> lines(List<Traffic> streams, List<ChainDescriptor> files) {
    TextTable table = new TextTable(List.of("from", "to", "sent", "arrived", "in flight"));
    List<String> notes = new ArrayList<>(List.of("(messages, including receipts)"));
    for (Traffic stream : streams) {
      String from = ChainDescriptor.find(files, stream.source()).orElseThrow().label();
      String to = ChainDescriptor.find(files, stream.destination()).orElseThrow().label();
      stream
          .counts()
          .ifPresentOrElse(
              counts -> table.row(from, to, counts.sent(), counts.arrived(), counts.inFlight()),
              () -> table.row(from, to, "?", "?", "?"));
      long pending = stream.counts().map(Counts::pending).orElse(0L);
      if (pending > 0) {
        notes.add(
            (to + " has accepted, but not yet executed, " + pending)
                + (" of those in flight from " + from));
      }
    }
    streams.stream().flatMap(stream -> stream.error().stream()).distinct().forEach(notes::add);
    return Stream.concat(table.lines().stream(), notes.stream()).toList();
  }
}
