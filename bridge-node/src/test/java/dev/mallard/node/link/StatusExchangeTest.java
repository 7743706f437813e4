package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.link.LocalHistory.Events;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.ManualWorkers;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessage.StatusRequest;
import dev.mallard.picsou.internal.wire.PeerMessage.StatusResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests requests for a message's status between nodes with real message indexes. Two remote peers,
 * which together hold r + 1 stake, respond from the same index.
 */
class StatusExchangeTest {
  private static final StreamId STREAM = Blocks.STREAM;
  private static final MessageId ID = new MessageId(STREAM, 1);
  private static final BridgeAddress BRIDGE = Validators.key(9).address();
  private static final TransferDelay DELAY =
      new TransferDelay(5, TransferDelay.State.LIMIT, 60_000);
  private static final TransferDelay RELEASED = DELAY.ended(TransferDelay.State.RELEASED);
  private static final TransferDelay CANCELLED = DELAY.ended(TransferDelay.State.CANCELLED);

  private static final BridgeAddress ROUTE = Validators.key(10).address();

  private final StakeTable source = Validators.ofSource(STREAM, 25, 25, 25, 25).table();
  private final StakeTable destination = Validators.ofDestination(STREAM, 25, 25, 25, 25).table();
  private final ManualWorkers workers = new ManualWorkers();
  private final Map<ReplicaId, Node> nodes = new HashMap<>();
  private final List<BridgeStore> stores = new ArrayList<>();
  private final List<ReplicaId> asked = new ArrayList<>();
  private boolean isPending = true;
  private BridgeAddress sender = BRIDGE;
  private long now;

  @TempDir Path folder;

  private final class Node implements PeerTransport, LocalHistory {
    private final ReplicaId self;
    private final MessageIndex index;
    private final RemoteStatusQuery query;
    private final Events events;

    Node(StakeTable chain, int position, MessageIndex index, Events events) {
      this.self = chain.replica(position);
      this.index = index;
      this.events = events;
      this.query =
          new RemoteStatusQuery(
              Topology.of(chain, chain.equals(source) ? destination : source, position),
              index,
              this,
              workers,
              () -> 1,
              () -> now);
      query.useHistory(this);
      nodes.put(self, this);
    }

    @Override
    public boolean send(ReplicaId to, PeerMessage message) {

      asked.add(to);
      Node peer = nodes.get(to);
      if (peer != null && message instanceof StatusRequest request) {
        peer.query.onRequest(self, request);
      } else if (peer != null && message instanceof StatusResponse response) {
        peer.query.onResponse(self, response);
      }
      return true;
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return nodes.containsKey(peer);
    }

    @Override
    public boolean isPending(MessageId incoming, boolean predatesStart) {
      return isPending;
    }

    @Override
    public OptionalLong count(StreamId stream) {
      return OptionalLong.of(1);
    }

    @Override
    public Events eventsSince(StreamId stream, long chainMillis) {
      return events;
    }

    MessageRecord stored() throws StoreException {
      // Wait for the index's queued updates: this blocking write returns only once they are visible
      // too.
      assertTrue(index.write(writer -> writer.onBlocksRead(STREAM, 1, 1)));
      return index.find(STREAM, 1).orElseThrow();
    }

    /** Reads the message repeatedly, as a waiting client does. */
    MessageRecord watch() throws StoreException {
      for (int i = 0; i < 3; i++) {
        now += StatusRequests.TIMEOUT_MILLIS_MAX;
        query.onRead(stored());
        workers.runPending();
      }
      return stored();
    }
  }

  @AfterEach
  void close() {
    stores.forEach(BridgeStore::close);
  }

  private MessageIndex index(StakeTable chain, List<Hash32> sentIn) throws StoreException {
    BridgeStore store =
        BridgeStore.open(
            folder.resolve("store" + stores.size()),
            new StoreIdentity(chain.rsm(), BRIDGE, List.of(STREAM)),
            StoreLimits.defaults(),
            UnaryOperator.identity(),
            Map.of(STREAM.source(), BRIDGE),
            Map.of());
    stores.add(store);
    Bytes bridge = Bytes.wrap(sender.toBytes());
    OutboxEntry transfer =
        new OutboxEntry(
            1,
            bridge,
            bridge,
            0,
            OutboxEntry.REFUND | OutboxEntry.KEEP,
            0,
            BigInteger.ONE,
            Bytes.repeat((byte) 1, 100));
    store
        .messages()
        .write(writer -> {
          writer.onEntries(STREAM, 1, 1, List.of(transfer), sentIn);
          sentIn.forEach(_ -> writer.onStage(STREAM, 1, 1, MessageStage.SENT, 1_000));
        });
    return store.messages();
  }

  private Node reader(StakeTable chain, Events events) throws StoreException {
    return new Node(chain, 0, index(chain, List.of()), events);
  }

  private MessageIndex peers(StakeTable chain, int first, Events events) throws StoreException {
    MessageIndex index = index(chain, chain.equals(source) ? List.of(Blocks.hash(1)) : List.of());
    Node _ = new Node(chain, first, index, events);
    Node _ = new Node(chain, first + 1, index, events);
    return index;
  }

  private static void finalized(MessageIndex index, MessageStage stage, Outcome outcome) {
    index.write(
        writer -> writer.onFinal(STREAM, 1, List.of(outcome), stage, Blocks.hash(2), 2_000));
  }

  private static void delay(MessageIndex index, TransferDelay delay) {
    index.write(writer -> writer.onDelay(STREAM, 1, delay, true));
  }

  private static MessageIndex listing(MessageIndex index) {
    index.setRoutes(STREAM.source(), List.of(ROUTE));
    index.setRoutes(STREAM.destination(), List.of(ROUTE));
    return index;
  }

  @Test
  void peersWithoutARouteNeitherConfirmItsPayoutNorShutOutThoseThatListIt() throws StoreException {
    sender = ROUTE;
    finalized(peers(destination, 0, Events.INDEXED), MessageStage.EXECUTED, Outcome.EXECUTED);
    Node node = reader(source, Events.INDEXED);
    listing(node.index);
    assertTrue(node.watch().status().isExecuted());
    assertEquals(Optional.empty(), node.watch().status().delay());
    assertTrue(node.query.isUnanswered(ID));

    MessageIndex listing = listing(peers(destination, 2, Events.INDEXED));
    finalized(listing, MessageStage.EXECUTED, Outcome.EXECUTED);
    TransferDelay held = TransferDelay.forVerifier(TransferDelay.routeId(ROUTE, 1));
    delay(listing, held);
    assertEquals(Optional.of(held), node.watch().status().delay());
    assertFalse(node.query.isUnanswered(ID));

    listing.setRoutes(STREAM.destination(), List.of());
    assertEquals(Optional.of(held), node.watch().status().delay());
    assertTrue(node.query.isUnanswered(ID));
  }

  @Test
  void peersWithoutARouteDoNotHideItsRefund() throws StoreException {
    sender = ROUTE;
    List<MessageIndex> peers =
        List.of(peers(source, 0, Events.INDEXED), listing(peers(source, 2, Events.INDEXED)));
    for (MessageIndex index : peers) {
      finalized(index, MessageStage.RECEIPT, Outcome.FAILED);
    }
    Node node = reader(destination, Events.INDEXED);
    finalized(listing(node.index), MessageStage.EXECUTED, Outcome.FAILED);
    assertEquals(Refund.NONE, node.watch().status().refund());

    TransferDelay held = TransferDelay.forVerifier(TransferDelay.routeId(ROUTE, 1));
    delay(peers.getLast(), held);
    assertEquals(Optional.of(held), node.watch().status().delay());

    delay(peers.getLast(), held.ended(TransferDelay.State.RELEASED));
    assertEquals(Refund.PAID, node.watch().status().refund());
  }

  @Test
  void siblingsSupplyAPrunedRefundAtEveryStep() throws StoreException {
    MessageIndex siblings = peers(source, 1, Events.INDEXED);
    Node node = reader(source, Events.LOST);
    assertEquals(Optional.of(Blocks.hash(1)), node.watch().sourceTransaction());

    finalized(siblings, MessageStage.RECEIPT, Outcome.FAILED);
    siblings.write(writer -> writer.onAnswer(STREAM, 1, 7));
    MessageRecord unhandled = node.watch();
    assertEquals(
        Optional.of(new MessageId(STREAM.reverse(), 7)), unhandled.status().untakenAnswer());
    assertTrue(node.query.isConfirmedBySiblings(unhandled));

    siblings.write(writer -> writer.onAnswer(STREAM, 1, 0));
    delay(siblings, DELAY);
    MessageRecord delayed = node.watch();
    assertEquals(Optional.of(STREAM.source()), delayed.delayedOn());
    assertFalse(node.query.isConfirmedBySiblings(unhandled), "the record is outdated");
    assertTrue(node.query.isConfirmedBySiblings(delayed));
    now += StatusRequests.CURRENT_MILLIS;
    assertFalse(node.query.isConfirmedBySiblings(delayed), "the response is outdated");

    delay(siblings, RELEASED);
    assertEquals(siblings.find(STREAM, 1).orElseThrow(), node.watch());
    assertEquals(siblings.facts(STREAM, 1), node.index.facts(STREAM, 1));
  }

  @Test
  void siblingsSupplyAPrunedRetry() throws StoreException {
    MessageIndex siblings = peers(destination, 1, Events.INDEXED);
    Node node = reader(destination, Events.LOST);
    finalized(siblings, MessageStage.EXECUTED, Outcome.FAILED);
    assertTrue(node.watch().isRetryable());

    siblings.write(writer -> writer.onRetried(STREAM, 1, Blocks.hash(3), 3_000, true));
    assertEquals(siblings.find(STREAM, 1).orElseThrow(), node.watch());
  }

  @Test
  void oneSiblingChangesNothing() throws StoreException {
    finalized(peers(destination, 1, Events.INDEXED), MessageStage.EXECUTED, Outcome.EXECUTED);
    nodes.remove(destination.replica(2));
    assertEquals(Optional.empty(), reader(destination, Events.LOST).watch().status().outcome());
  }

  @Test
  void siblingsAreAskedOnlyAboutLostBlocks() throws StoreException {
    reader(destination, Events.UNREAD).watch();

    assertEquals(Set.copyOf(source.replicas()), Set.copyOf(asked));
  }

  @Test
  void aReceiptIsWithheldWhileAGapMayHideItsResponse() throws StoreException {
    MessageIndex peers = peers(source, 1, Events.UNREAD);
    finalized(peers, MessageStage.RECEIPT, Outcome.FAILED);
    Node remote = reader(destination, Events.INDEXED);
    finalized(remote.index, MessageStage.EXECUTED, Outcome.FAILED);
    assertFalse(remote.watch().status().has(MessageStage.RECEIPT));
    assertTrue(remote.query.isUnanswered(ID));
    assertFalse(reader(source, Events.LOST).watch().status().has(MessageStage.RECEIPT));

    peers.write(writer -> writer.onAnswer(STREAM, 1, 0));
    assertTrue(remote.watch().status().has(MessageStage.RECEIPT));
  }

  @Test
  void aMessageIsUnansweredUnlessTheDestinationKnowsThatItIsPending() throws StoreException {
    Node node = reader(source, Events.INDEXED);
    node.watch();
    assertTrue(node.query.isUnanswered(ID), "the destination is offline");
    peers(destination, 0, Events.LOST);
    node.watch();
    assertFalse(node.query.isUnanswered(ID));
    isPending = false;
    node.watch();
    assertTrue(node.query.isUnanswered(ID), "the destination has lost the outcome");
  }

  @Test
  void anOldMessageIsNotPendingUntilTheDestinationSaysSo() throws StoreException {
    MessageIndex peers = peers(destination, 0, Events.INDEXED);
    Node node = reader(source, Events.INDEXED);
    MessageRecord old = node.stored();
    assertTrue(node.query.isAwaited(old));
    assertFalse(node.query.isAwaited(node.watch()));

    finalized(peers, MessageStage.EXECUTED, Outcome.EXECUTED);
    assertFalse(node.query.isAwaited(node.watch()));
    assertTrue(node.query.isAwaited(old), "the record lacks the response");
  }

  @Test
  void anOldReportOfADelayAwaitsANewResponse() throws StoreException {
    MessageIndex peers = peers(destination, 0, Events.INDEXED);
    finalized(peers, MessageStage.EXECUTED, Outcome.EXECUTED);
    delay(peers, DELAY);
    Node node = reader(source, Events.INDEXED);
    assertEquals(Optional.of(DELAY), node.watch().status().delay());
    assertFalse(node.query.isAwaited(node.stored()));

    delay(peers, RELEASED);
    now += StatusRequests.CURRENT_MILLIS;
    assertTrue(node.query.isAwaited(node.stored()), "the payout may have been released");
    assertEquals(Optional.of(RELEASED), node.watch().status().delay());
    now += StatusRequests.CURRENT_MILLIS;
    assertFalse(node.query.isAwaited(node.stored()), "a release is permanent");
  }

  @Test
  void anOldReportOfARefundThatNeedsARetryAwaitsANewResponse() throws StoreException {
    MessageIndex peers = peers(source, 1, Events.INDEXED);
    finalized(peers, MessageStage.RECEIPT, Outcome.FAILED);
    peers.write(writer -> writer.onAnswer(STREAM, 1, 7));
    Node node = reader(destination, Events.INDEXED);
    finalized(node.index, MessageStage.EXECUTED, Outcome.FAILED);
    assertFalse(node.query.isAwaited(node.watch()));
    now += StatusRequests.CURRENT_MILLIS;
    assertTrue(node.query.isAwaited(node.stored()));
  }

  @Test
  void fasterNodesWithGapsDoNotHideARelease() throws StoreException {
    MessageIndex stale = peers(destination, 0, Events.LOST);
    MessageIndex current = peers(destination, 2, Events.INDEXED);
    finalized(stale, MessageStage.EXECUTED, Outcome.EXECUTED);
    finalized(current, MessageStage.EXECUTED, Outcome.EXECUTED);
    delay(stale, DELAY);
    delay(current, RELEASED);
    assertEquals(Optional.of(RELEASED), reader(source, Events.INDEXED).watch().status().delay());
  }

  @Test
  void theDestinationShowsThatARefundNeedsARetryUntilItIsRetried() throws StoreException {
    MessageIndex peers = peers(source, 1, Events.INDEXED);
    finalized(peers, MessageStage.RECEIPT, Outcome.FAILED);
    peers.write(writer -> writer.onAnswer(STREAM, 1, 7));
    Node node = reader(destination, Events.INDEXED);
    finalized(node.index, MessageStage.EXECUTED, Outcome.FAILED);
    assertEquals(
        Optional.of(new MessageId(STREAM.reverse(), 7)), node.watch().status().untakenAnswer());
    assertFalse(node.stored().status().has(MessageStage.RECEIPT));

    peers.write(writer -> writer.onAnswer(STREAM, 1, 0));
    assertEquals(Optional.empty(), node.watch().status().untakenAnswer());
    assertTrue(node.stored().status().has(MessageStage.RECEIPT));
  }

  @Test
  void theDestinationAndAPrunedSiblingFollowAClaim() throws StoreException {
    MessageIndex peers = peers(source, 1, Events.INDEXED);
    List<Node> readers = List.of(cancelledAtDestination(), reader(source, Events.LOST));
    assertRefund(Refund.NONE, readers);
    delay(peers, DELAY);
    assertRefund(Refund.DELAYED, readers);
    delay(peers, CANCELLED);
    assertRefund(Refund.NONE, readers);
    delay(peers, new TransferDelay(6, TransferDelay.State.RELEASED, 0));
    assertRefund(Refund.PAID, readers);

    asked.clear();
    assertEquals(Optional.of(CANCELLED), readers.getFirst().watch().status().delay());
    assertEquals(List.of(), asked);
  }

  @Test
  void nodesWithGapsProveOnlyAPaidClaim() throws StoreException {
    MessageIndex peers = peers(source, 1, Events.LOST);
    List<Node> readers = List.of(cancelledAtDestination());
    delay(peers, DELAY);
    assertRefund(Refund.NONE, readers);
    delay(peers, RELEASED);
    assertRefund(Refund.PAID, readers);
  }

  @Test
  void theDestinationFollowsTheClaimOfAnOversizedTransfer() throws StoreException {
    MessageIndex peers = peers(source, 1, Events.INDEXED);
    finalized(peers, MessageStage.RECEIPT, Outcome.FAILED);
    Node node = reader(destination, Events.INDEXED);
    node.query.setAnsweredBytesMax(99);
    finalized(node.index, MessageStage.EXECUTED, Outcome.FAILED);
    assertTrue(node.watch().status().has(MessageStage.RECEIPT));
    peers.write(writer -> writer.onRefund(STREAM, 1, Refund.PAID, 0));
    assertRefund(Refund.PAID, List.of(node));
  }

  @Test
  void theRefundHasItsOwnTally() throws StoreException {
    List<EntryFact> sent = index(source, List.of(Blocks.hash(1))).facts(STREAM, 1);
    Node node = reader(destination, Events.INDEXED);
    finalized(node.index, MessageStage.EXECUTED, Outcome.FAILED);
    node.watch();
    StatusResponse incomplete = new StatusResponse(STREAM, 1, sent, false);
    StatusResponse unhandled = new StatusResponse(STREAM, 1, sent, 7, Refund.NONE, true);
    node.query.onResponse(source.replica(0), incomplete);
    node.query.onResponse(source.replica(2), unhandled);
    assertEquals(Optional.of(Blocks.hash(1)), node.stored().sourceTransaction());
    assertEquals(Optional.empty(), node.stored().status().untakenAnswer());

    node.query.onResponse(source.replica(1), incomplete);
    node.query.onResponse(source.replica(3), unhandled);
    assertTrue(node.watch().status().untakenAnswer().isPresent());

    var retried = new StatusResponse(STREAM, 1, List.of(sent.getFirst(), sent.getFirst()), true);
    node.query.onResponse(source.replica(0), retried);
    node.query.onResponse(source.replica(1), retried);
    assertEquals(Optional.empty(), node.stored().status().untakenAnswer());
  }

  private Node cancelledAtDestination() throws StoreException {
    Node node = reader(destination, Events.INDEXED);
    finalized(node.index, MessageStage.EXECUTED, Outcome.EXECUTED);
    delay(node.index, CANCELLED);
    return node;
  }

  private static void assertRefund(Refund expected, List<Node> readers) throws StoreException {
    for (Node node : readers) {
      assertEquals(expected, node.watch().status().refund(), node.self::toString);
    }
  }
}
