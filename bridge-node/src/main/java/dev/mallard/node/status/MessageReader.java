package dev.mallard.node.status;

import dev.mallard.chain.MessageId;
import dev.mallard.node.status.IndexStatus.Reason;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Answers requests for messages from the index and its gaps. It reads the gaps before the messages,
 * because otherwise a gap that closes in between would make outdated facts look complete.
 *
 * @param isPublic whether to omit network addresses and this node's errors
 */
public record MessageReader(NodeView view, boolean isPublic) {
  /**
   * How long after the execution a destination node expects silent source nodes to report the
   * receipt. They prune old messages, and clients up to 0.3.0 would wait forever. A status that
   * depends on the receipt stays unknown.
   */
  private static final Duration RECEIPT_WAIT = Duration.ofDays(1);

  /**
   * The result of a look-up.
   *
   * @param unknown why a message that was not found exists or may exist
   */
  public record Answer(Optional<MessageReport> report, Optional<Unknown> unknown) {}

  /**
   * A page of search results.
   *
   * @param unknown why matching messages may be missing
   */
  public record Page(
      List<MessageReport> reports, Optional<String> next, Optional<Unknown> unknown) {}

  /** Looks up a message. Blocks. */
  public Answer find(MessageId id) throws StoreException {
    TokenBridgeGaps bridges = view.tokenBridgeGaps();
    IndexStatus index = view.indexStatus();
    Optional<MessageRecord> found = view.messages().find(id.stream(), id.index());
    if (found.isEmpty() && !view.serves(id.stream())) {
      return new Answer(Optional.empty(), Optional.of(Unknown.NOT_SERVED));
    }
    return new Answer(
        found.map(message -> report(message, index, bridges)),
        index
            .of(id.stream())
            .filter(_ -> found.isEmpty())
            .flatMap(stream -> stream.missingEntry(id.index()))
            .map(Unknown::of));
  }

  /** Searches the index. Blocks. */
  public Page search(MessageQuery query) throws StoreException {
    TokenBridgeGaps bridges = view.tokenBridgeGaps();
    IndexStatus index = view.indexStatus();
    MessageIndex.Page page = view.messages().search(query);
    Optional<Unknown> unknown =
        index.streams().stream()
            .filter(stream -> query.stream().map(stream.stream()::equals).orElse(true))
            .flatMap(stream -> gapsIn(stream, query))
            // Messages that are too old for the index to keep would come after the last page of
            // results, so only that page reports them as missing.
            .filter(reason -> reason != Reason.NOT_KEPT || page.next().isEmpty())
            .min(Comparator.naturalOrder())
            .map(Unknown::of)
            .or(() ->
                query.stream().filter(stream -> !view.serves(stream)).map(_ -> Unknown.NOT_SERVED));
    List<MessageReport> reports =
        page.messages().stream().map(message -> report(message, index, bridges)).toList();
    return new Page(reports, page.next(), unknown);
  }

  private static Stream<Reason> gapsIn(IndexStatus.StreamIndex stream, MessageQuery query) {
    if (stream.count().isEmpty()) {
      return Stream.of(Reason.NOT_READ);
    }
    boolean matchesEvents = query.transaction().isPresent() || query.filter().isPresent();
    return Stream.concat(
            stream.entryGaps().stream(), stream.blockGaps().stream().filter(_ -> matchesEvents))
        .map(IndexStatus.Gap::reason);
  }

  /** Returns the filter for a search by state. */
  public Predicate<MessageRecord> inState(MessageState state) {
    return message -> new MessageVerdict(facts(message), MessageGaps.NONE).matches(state);
  }

  private MessageReport report(MessageRecord message, IndexStatus index, TokenBridgeGaps bridges) {
    StreamId stream = message.stream();
    NodeView.PeerReports peers = view.peerReports(message);
    boolean isSource = view.isSource(stream);
    MessageGaps gaps =
        isSource
            ? MessageGaps.atSource(message, index.of(stream), peers)
            : MessageGaps.atDestination(message, index.of(stream), peers);
    MessageFacts facts =
        facts(message)
            .with(
                MessageFacts.Flag.UNFINALIZED,
                awaitsFinality(message, isSource ? gaps.source() : gaps.destination()))
            .with(
                MessageFacts.Flag.RECEIPT_ABANDONED,
                !isSource && peers.isRemoteSilent() && isReceiptWaitOver(message));
    OutcomeCheck check =
        facts.outcome().isPresent() ? view.checkOutcome(message) : OutcomeCheck.NONE;
    Optional<Unknown> doubt =
        facts.outcome().isPresent()
            ? doubt(message, check, gaps, bridges).or(() -> repeated(message, index))
            : Optional.empty();
    if (doubt.isPresent()) {
      gaps = new MessageGaps(gaps.source(), doubt);
    } else if (facts.has(MessageFacts.Flag.PAYOUT_UNSEEN)) {
      gaps = gaps.withUnseenPayout(message, isSource);
    }
    facts =
        facts
            .with(MessageFacts.Flag.OUTCOME_IN_DOUBT, doubt.isPresent())
            .with(MessageFacts.Flag.PROVISIONAL, check.isProvisional())
            .with(MessageFacts.Flag.APPLICATION_FAILED, check.applicationFailure().isPresent());
    Wait waiting = view.waitsOn(stream);
    return MessageReport.of(
        message,
        new MessageVerdict(facts, gaps),
        check.applicationFailure(),
        isPublic ? waiting.redacted() : waiting,
        isSource,
        view.traits().of(stream.source()));
  }

  /** Returns why the Inbox's outcome may not be the message's result. */
  private static Optional<Unknown> doubt(
      MessageRecord message, OutcomeCheck check, MessageGaps gaps, TokenBridgeGaps bridges) {
    return check
        .gap()
        // If the check waits for the destination's nodes, prefer the destination's gap, which says
        // whether those nodes have stayed silent.
        .map(gap -> gap.equals(Unknown.REMOTE_ASKED) ? gaps.destination().orElse(gap) : gap)
        .or(() -> bridges.of(message, gaps));
  }

  private static Optional<Unknown> repeated(MessageRecord message, IndexStatus index) {
    return index
        .of(message.stream())
        .filter(stream -> message.mayRepeatPayout(stream.recovery()))
        .map(_ ->
            Unknown.of(
                Reason.NOT_READ,
                "the stream was rewound, and the node has yet to find the transfer's payout"));
  }

  private static boolean awaitsFinality(MessageRecord message, Optional<Unknown> localGap) {
    return switch (message.status().finality()) {
      case FINALIZED -> false;
      case UNFINALIZED -> true;
      // An earlier release stored this result without its block number. Wait until the block is
      // read again, or accept the result as final if the block can never be read.
      case UNRECORDED -> localGap.map(Unknown::resolvesItself).orElse(true);
    };
  }

  private static boolean isReceiptWaitOver(MessageRecord message) {
    Long executed = message.status().times().get(MessageStage.EXECUTED);
    return executed != null && System.currentTimeMillis() - executed > RECEIPT_WAIT.toMillis();
  }

  private MessageFacts facts(MessageRecord message) {
    StreamId stream = message.stream();
    return MessageFacts.of(message, view.traits().of(stream.destination()), view.isSource(stream));
  }
}
