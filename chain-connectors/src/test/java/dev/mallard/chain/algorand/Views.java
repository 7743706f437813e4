package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.RemoteStream.OUTGOING;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads a connector's streams at the newest block, as a node does. */
record Views(ChainConnector connector) {
  /** The entries that were read, and the cursor after them. */
  record Read(List<OutboxEntry> entries, OutboxCursor end) {}

  BlockHead head() throws IOException {
    return connector.heads().latest();
  }

  long round() throws IOException {
    return head().ref().number();
  }

  InboxState accepted() throws IOException {
    return connector.inbox(INCOMING, head().ref());
  }

  InboxState settled() throws IOException {
    return connector.settled(INCOMING, accepted());
  }

  List<InboxEvent> eventsAfter(long round) throws IOException {
    return connector.inboxEvents(INCOMING, round + 1, round());
  }

  /** Returns the outcomes after a round, by index. Fails if an entry has two. */
  Map<Long, Outcome> outcomesAfter(long round) throws IOException {
    return eventsAfter(round).stream()
        .filter(InboxEvent.Delivered.class::isInstance)
        .map(InboxEvent.Delivered.class::cast)
        .filter(delivered -> !delivered.outcomes().isEmpty())
        .collect(
            Collectors.toMap(
                InboxEvent.Delivered::firstIndex, delivered -> delivered.outcomes().getFirst()));
  }

  Read readAll() throws IOException {
    return read(connector.start(OUTGOING));
  }

  Read read(OutboxCursor from) throws IOException {
    BlockHead head = head();
    List<OutboxEntry> entries = new ArrayList<>();
    OutboxCursor cursor = from;
    while (!cursor.block().equals(head.ref())) {
      OutboxRead.Progress progress =
          assertInstanceOf(
              OutboxRead.Progress.class, connector.readOutbox(OUTGOING, cursor, head, 32));
      assertNotEquals(cursor, progress.next());
      progress.blocks().forEach(block -> entries.addAll(block.entries()));
      cursor = progress.next();
    }
    return new Read(entries, cursor);
  }
}
