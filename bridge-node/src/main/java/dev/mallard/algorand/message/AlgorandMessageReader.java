package dev.mallard.algorand.message;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.app.BridgeReader.At;
import dev.mallard.chain.algorand.internal.app.Page;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.family.message.Arrival;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.message.MessageReader;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Reads counts and pending entries from the applications' boxes, and all else from blocks. */
public record AlgorandMessageReader(AlgorandChain chain) implements MessageReader {
  @Override
  public long sentTo(RsmId destination) throws IOException {
    return chain.reader().stream(destination).map(box -> box.value().count()).orElse(0L);
  }

  @Override
  public Received receivedFrom(RsmId source) throws IOException {
    return chain
        .reader()
        .source(source)
        .map(box -> new Received(box.value().count(), box.value().pending()))
        .orElse(new Received(0, 0));
  }

  @Override
  public Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException {
    if (id.index() > sentTo(id.stream().destination())) {
      return new Lookup.NotYet<>();
    }
    return new EventSearch(chain).sent(id, near, (location, _) -> location);
  }

  @Override
  public Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException {
    // The count is read first: an entry that is accepted between the reads must not look settled.
    if (id.index() > receivedFrom(id.stream().source()).accepted() || due(id) != 0) {
      return new Lookup.NotYet<>();
    }
    return new EventSearch(chain).settled(id, near);
  }

  @Override
  public Optional<String> pending(MessageId id) throws IOException {
    long due = due(id);
    if (due == 0) {
      return Optional.empty();
    }
    return chain
        .reader()
        .source(id.stream().source())
        .map(source ->
            "chain "
                + chain.id()
                + " has accepted it, but not executed it; "
                + window(due, source));
  }

  private static String window(long due, At<SourceBox> source) {
    if (source.value().stoppedRound() != 0) {
      return "a pause has stopped its window";
    }
    long last = due + source.value().pausedRounds();
    return source.round() < last
        ? "its window ends with round " + last + ", and the last round is " + source.round()
        : "its window ended with round "
            + last
            + "; a payload that no node can show fails after a second window";
  }

  private long due(MessageId id) throws IOException {
    return chain
        .reader()
        .page(id.stream().source(), Page.numberOf(id.index()))
        .map(page -> page.value().due(id.index()))
        .orElse(0L);
  }

  @Override
  public void close() {}
}
