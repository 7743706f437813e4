package dev.mallard.bridge.guide;

import dev.mallard.chain.MessageId;
import dev.mallard.family.Deployment;
import dev.mallard.guide.Quote;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Optional;

/** Finds an overdue message from a stream's two chains alone, without a bridge node. */
public final class OverdueSearch {
  private OverdueSearch() {}

  /**
   * Warns if the oldest message that the destination has not accepted is overdue. It may be slow.
   */
  public static Optional<Quote.Warning> read(Deployment source, Deployment destination)
      throws IOException {
    StreamId stream = new StreamId(source.id(), destination.id());
    String cause =
        "it has not arrived on " + destination.label() + "; only the nodes' status shows why";
    MessageId next =
        new MessageId(stream, destination.inbox().stream(source.id()).accepted().last() + 1);
    return source
        .history()
        .overdue(next)
        .map(age -> Quote.Warning.overdue(stream, age.toSeconds(), cause));
  }
}
