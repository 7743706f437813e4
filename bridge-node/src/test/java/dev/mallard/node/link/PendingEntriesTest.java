package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Outcome;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.receive.ServeBudget;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.RenewedCertificate;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.replica.UnusedSubmitter;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node whose Inbox accepts bundles before it executes them. */
@Tag("AVM-3")
class PendingEntriesTest {
  private static final StreamId INCOMING = Blocks.STREAM;
  private static final List<BuiltBundle> BUNDLES = Blocks.bundles(33);
  private static final long HOUR_MILLIS = 3_600_000;

  private final Validators sources = Validators.ofSource(INCOMING, 10);
  private final TwoStageChain chain = new TwoStageChain(sources, BUNDLES);
  private final List<Long> outcomes = new ArrayList<>();
  private BridgeStore store;
  private ManualReplica node;
  private ChainMonitor monitor;
  private long now;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    BridgeAddress key = Validators.key(1).address();
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(INCOMING.destination(), key, List.of(INCOMING, INCOMING.reverse())),
            StoreLimits.defaults());
    // The submitter fails the test if the node delivers a bundle that the Inbox has accepted.
    node =
        new ManualReplica(
            Validators.ofDestination(INCOMING, 10).table(),
            sources.table(),
            store,
            new UnusedSubmitter());
    NoOpIndex index =
        new NoOpIndex() {
          @Override
          public void onOutcomes(
              StreamId stream,
              long first,
              List<Outcome> reported,
              MessageStage stage,
              Hash32 tx,
              long millis) {
            outcomes.add(first);
          }
        };
    NodeClock clock =
        new NodeClock() {
          @Override
          public long nowMillis() {
            return now;
          }

          @Override
          public long wallMillis() {
            return now;
          }
        };
    monitor = new ChainMonitor(chain, new ChainMonitor.Settings(key, 1_000, 60, 60, 0), clock);
    monitor.add(
        new ChainMonitor.Link(
            node.replica,
            node.remoteStatus,
            Optional.empty(),
            LinkIndex.withoutBackfill(index, INCOMING, ChainTraits.DEFAULT, clock::nowMillis),
            Runnable::run,
            false,
            _ -> {}));
    nextBlock();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private void nextBlock() {
    chain.block++;
    int _ = monitor.follower().poll(true);
    pass(1_000);
  }

  private void pass(long millis) {
    now += millis;
    node.advance(millis);
  }

  private void receive(int sequence) {
    offer(sequence);
    pass(1_000);
  }

  private void offer(int sequence) {
    BuiltBundle bundle = BUNDLES.get(sequence - 1);
    OfferedBundle offered =
        new OfferedBundle(bundle.header(), bundle.body(), sources.certificate(bundle, 0));
    node.receive(sources.replica(0), new PeerMessage.BundleMessage(offered, 3, 0));
  }

  /**
   * Acts as a source node for the given time: it signs bundles again for the epoch that the node
   * requests, at the rate to which a real source node limits such requests.
   */
  private void reSignFor(int seconds) {
    ServeBudget budget = new ServeBudget(1, 250, 0);
    for (int tick = 0; tick < 10 * seconds; tick++) {
      List<PeerMessage.RenewMessage> requests = node.sent(PeerMessage.RenewMessage.class);
      node.sent.clear();
      for (PeerMessage.RenewMessage request : requests) {
        if (budget.tryAcquireRequest(0, now)) {
          var header = BUNDLES.get((int) request.sequence() - 1).header();
          var signed = sources.attest(0, Attestations.of(header).withEpoch(request.epoch()));
          node.receive(sources.replica(0), new PeerMessage.AttestationMessage(signed));
        }
      }
      pass(100);
    }
  }

  /**
   * Makes the Inbox accept bundles and switch to the next epoch's validator set, and then advances
   * the time until that set has been expired for {@code millisAgo}.
   */
  private void acceptAndExpire(int bundles, long millisAgo) {
    chain.accepted = bundles;
    chain.epoch = Epoch.FIRST.next();
    chain.trustedUntil = Optional.of(Instant.ofEpochMilli(now));
    pass(millisAgo);
    nextBlock();
  }

  private DestinationStatus status() {
    return node.replica.destination().status();
  }

  private long acknowledged() {
    return node.sent(PeerMessage.AckMessage.class).stream()
        .mapToLong(ack -> ack.ack().cumulative())
        .max()
        .orElse(0);
  }

  private NodeStatus.Health health() {
    return check("stream " + INCOMING);
  }

  private NodeStatus.Health check(String component) {
    return monitor.health().stream()
        .filter(check -> check.component().equals(component))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void bundlesThatWereAcceptedFirstAreFetchedBeforeTheyAreAcknowledged() throws Exception {
    chain.accepted = 3;
    nextBlock();
    for (int i = 0; i < 5; i++) {
      node.receive(sources.replica(0), new PeerMessage.AnnounceMessage(INCOMING, 3, 3));
      pass(1_000);
    }
    assertEquals(0, acknowledged());
    assertEquals(1, node.sent(PeerMessage.FetchMessage.class).getFirst().from());

    List.of(1, 2, 3).forEach(this::receive);
    assertEquals(3, acknowledged());
    assertTrue(store.readInbound(INCOMING, 1).isPresent());
    assertEquals(
        List.of(0L, 0L, 3L),
        List.of(status().executed(), status().executedCount(), status().delivered()));
  }

  @Test
  void onlySettledBundlesArePruned() throws Exception {
    chain.accepted = 3;
    nextBlock();
    List.of(1, 2, 3).forEach(this::receive);
    chain.settled = 2;
    nextBlock();
    assertEquals(List.of(2L, 2L), List.of(status().executed(), status().executedFinal()));
    assertFalse(store.readInbound(INCOMING, 1).isPresent());
    assertTrue(store.readInbound(INCOMING, 3).isPresent());

    chain.settled = 3;
    nextBlock();
    assertEquals(List.of(3L, 3L), List.of(status().executed(), status().executedFinal()));
  }

  @Test
  void anEntryThatIsPendingForAnHourIsNoFault() {
    chain.accepted = 3;
    nextBlock();
    List.of(1, 2, 3).forEach(this::receive);
    assertTrue(health().ok());
    pass(HOUR_MILLIS);
    nextBlock();
    assertTrue(health().ok(), health().detail());
    assertEquals(List.of(), monitor.overdue());
    assertEquals("the Inbox has pending entries after bundle 0", status().waitsOn());
  }

  @Test
  void lackingAPendingBundleForAnHourIsAFault() {
    chain.accepted = 3;
    nextBlock();
    receive(1);
    assertTrue(health().ok());
    pass(HOUR_MILLIS);
    nextBlock();
    assertFalse(health().ok());
    assertTrue(health().detail().contains("bundle 2 was announced"), health().detail());
  }

  @Test
  @Tag("EPOCH-8")
  void aPendingBundleOfAFormerEpochIsCertifiedAgain() {
    chain.accepted = 3;
    chain.epoch = Epoch.FIRST.next();
    nextBlock();
    receive(1);
    assertEquals(0, acknowledged());
    assertEquals(
        List.of(new PeerMessage.RenewMessage(INCOMING, chain.epoch, 1)),
        node.sent(PeerMessage.RenewMessage.class));

    var renewed = Attestations.of(BUNDLES.getFirst().header()).withEpoch(chain.epoch);
    node.receive(
        sources.replica(0), new PeerMessage.AttestationMessage(sources.attest(0, renewed)));
    nextBlock();
    receive(1);
    assertEquals(1, acknowledged());
    assertEquals(List.of(), node.faults);
  }

  @Test
  @Tag("EPOCH-8")
  void requestsForBundlesThatHaveArrivedDoNotBlockLaterRenewals() {
    chain.accepted = 33;
    chain.epoch = Epoch.FIRST.next();
    nextBlock();
    for (int sequence = 1; sequence <= 32; sequence++) {
      receive(sequence);
      // The bundle arrives with a new certificate before the node's own request is answered.
      BuiltBundle bundle = BUNDLES.get(sequence - 1);
      var renewed = new RenewedCertificate(INCOMING, sources.inEpoch(chain.epoch), sequence);
      renewed.onSigned(
          sources.replica(0),
          sources.attest(0, Attestations.of(bundle.header()).withEpoch(chain.epoch)));
      var offered =
          new OfferedBundle(bundle.header(), bundle.body(), renewed.certificate().orElseThrow());
      node.receive(sources.replica(0), new PeerMessage.BundleMessage(offered, 33, 0));
      nextBlock();
    }
    assertEquals(32, status().held());
    nextBlock();
    receive(33);
    assertTrue(
        node.sent(PeerMessage.RenewMessage.class)
            .contains(new PeerMessage.RenewMessage(INCOMING, chain.epoch, 33)));
  }

  @Test
  @Tag("EPOCH-8")
  void pendingBundlesAreRenewedAtTheSourcesRateWithoutAResend() {
    chain.accepted = 33;
    chain.epoch = Epoch.FIRST.next();
    nextBlock();
    IntStream.rangeClosed(1, 33).forEach(this::offer);

    reSignFor(9);

    assertEquals(33, status().held());
    assertEquals(List.of(), node.faults);
  }

  @Test
  @Tag("EPOCH-8")
  void anotherPeersForgedCopyDoesNotDisplaceABundleThatAwaitsRenewal() {
    chain.accepted = 1;
    chain.epoch = Epoch.FIRST.next();
    nextBlock();
    offer(1);

    BuiltBundle bundle = BUNDLES.getFirst();
    Certificate old = sources.certificate(bundle, 0);
    Certificate forged =
        new Certificate(old.attestation().withEpoch(chain.epoch), old.signers(), old.signatures());
    var copy =
        new PeerMessage.BundleMessage(
            new OfferedBundle(bundle.header(), bundle.body(), forged), 0, 0);
    ReplicaId peer = new ReplicaId(INCOMING.destination(), Validators.key(2).address());
    assertTrue(node.replica.destination().onBundle(peer, copy, () -> {}));
    node.settle();
    reSignFor(2);

    assertEquals(1, status().held());
  }

  @Test
  @Tag("EPOCH-5")
  void aSetThatHasJustExpiredIsTrustedUntilThePendingBundlesAreHeld() {
    acceptAndExpire(3, HOUR_MILLIS);
    List.of(1, 2, 3).forEach(this::offer);
    reSignFor(2);
    assertEquals(3, status().held());

    receive(4);
    assertEquals(List.of(), node.sent(PeerMessage.RenewMessage.class));
    assertEquals(3, status().held());
  }

  @Test
  @Tag("EPOCH-5")
  void aSetThatExpiredHoursAgoCertifiesNoPendingBundle() {
    acceptAndExpire(3, 3 * HOUR_MILLIS);
    receive(1);

    assertEquals(List.of(), node.sent(PeerMessage.RenewMessage.class));
    assertEquals(0, status().held());
  }

  @Test
  @Tag("EPOCH-8")
  void aBundleThatTheSourceDoesNotReSignIsDropped() {
    chain.accepted = 3;
    chain.epoch = Epoch.FIRST.next();
    nextBlock();
    receive(1);
    assertEquals(1, node.replica.destination().core().pendingBundles());

    pass(5_000);
    assertEquals(0, node.replica.destination().core().pendingBundles());
    assertEquals(List.of(), node.faults);
  }

  @Test
  void theReceiverLearnsOfAcceptedBundles() {
    chain.accepted = 3;
    nextBlock();
    assertEquals(3, node.replica.destination().core().accepted());
  }

  @Test
  void theHealthShowsTheConnectorsPayee() {
    NodeStatus.Health coins = check("coins");
    assertTrue(coins.detail().startsWith("account PAYEE has"), coins.detail());
    assertTrue(coins.remedy().contains("to PAYEE on this chain"), coins.remedy());
  }

  @Test
  void aWarningOfTheConnectorIsShownAndFailsNoCheck() {
    chain.warnings = List.of(new ChainConnector.Warning("reserve", "it is empty", "fill it"));
    assertEquals(
        HealthCode.CONNECTOR.named("reserve").notice("it is empty", "fill it"), check("reserve"));
  }

  @Test
  void theTrustedSetMayCertifyEveryPendingBundle() throws Exception {
    chain.accepted = 3;
    chain.settled = 1;
    InboxState accepted = chain.inbox(INCOMING, chain.heads().finalized().ref());
    assertEquals(2, chain.believed(INCOMING.source(), accepted).start().bundle());
  }

  @Test
  void anOutcomeIsReadFromABlockWithoutADelivery() throws Exception {
    chain.accepted = 3;
    chain.events = List.of(delivered(3, List.of()));
    nextBlock();
    assertEquals(List.of(), outcomes);

    chain.settled = 3;
    chain.events = List.of(delivered(0, List.of(Outcome.EXECUTED)));
    nextBlock();
    assertEquals(List.of(1L), outcomes);

    nextBlock();
    assertEquals(List.of(1L), outcomes, "events are not read while nothing is pending");
  }

  @Test
  void anOutcomeThatWasMissedInTheLatestBlockIsRecordedAtFinality() {
    chain.accepted = 3;
    chain.finalityLag = 1;
    nextBlock();
    assertEquals(List.of(), outcomes);

    chain.events = List.of(delivered(3, List.of(Outcome.EXECUTED)));
    chain.finalityLag = 0;
    int _ = monitor.follower().poll(true);

    assertEquals(List.of(1L), outcomes);
  }

  @Test
  @Tag("EPOCH-9")
  void aPendingEntryDoesNotHideAForgery() {
    chain.accepted = 3;
    chain.forgedAcc = Optional.of(Blocks.hash(666));
    nextBlock();
    List.of(1, 2, 3).forEach(this::receive);
    assertFalse(node.replica.destination().inbox().divergence().isEmpty());
  }

  private InboxEvent delivered(long sequence, List<Outcome> reported) {
    return new InboxEvent.Delivered(
        chain.heads().latest(), Blocks.hash(1), 1, sequence, BridgeAddress.ZERO, reported);
  }
}
