package dev.mallard.node.index.entries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.index.EntrySource;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.FakeJournal;
import dev.mallard.picsou.internal.replica.PastBundles;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Tests fetching ten bundles that the message index lacks, with one entry each, from fake peers and
 * a fake chain.
 */
class StreamEntriesTest {
  private static final StreamId STREAM = Blocks.STREAM;
  private static final int COUNT = 10;

  private final Validators source = Validators.ofSource(STREAM, 25, 25, 25, 25);
  private final StakeTable destination = Validators.ofDestination(STREAM, 25, 25, 25, 25).table();
  private final List<BuiltBundle> built = Blocks.bundles(COUNT);
  private final List<OutboxEntry> genuine =
      built.stream().map(bundle -> bundle.entries().getFirst()).toList();
  private final Hash32 acc = built.getLast().header().accAfter();
  private final Map<ReplicaId, Function<BuiltBundle, Optional<OfferedBundle>>> holders =
      new HashMap<>();
  private final Set<ReplicaId> offline = new HashSet<>();
  private final Set<ReplicaId> blamed = new HashSet<>();
  private final List<PeerMessage> requests = new ArrayList<>();
  private final NavigableMap<Long, OutboxEntry> indexed = new TreeMap<>();
  private final Set<Long> epochs = new HashSet<>();
  private final FakeJournal journal = new FakeJournal();
  private final Chain chain = new Chain();
  private PastBundles bundles =
      bundles(Topology.of(destination, source.table(), 0), source.table());
  private Optional<StreamEntries> entries = Optional.empty();
  private long now;

  private final class Peers implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      requests.add(message);
      if (message instanceof PeerMessage.FetchMessage fetch) {
        LongStream.range(fetch.from(), fetch.from() + fetch.count())
            .forEach(sequence -> serve(to, sequence));
      } else {
        serve(
            to,
            ((PeerMessage.AskMessage) message).index() - PeerMessage.AskMessage.CHECKPOINT_BASE);
      }
      return true;
    }

    private void serve(ReplicaId peer, long sequence) {
      holders
          .getOrDefault(peer, _ -> Optional.empty())
          .apply(built.get((int) sequence - 1))
          .ifPresent(bundle -> bundles.onResponse(peer, bundle));
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return !offline.contains(peer);
    }

    @Override
    public void onFault(ReplicaId peer, PeerFault fault) {
      blamed.add(peer);
    }
  }

  private final class Index extends NoOpIndex {
    @Override
    public void onEntries(
        StreamId stream,
        long sequence,
        long epoch,
        List<OutboxEntry> added,
        List<Hash32> transactions) {
      added.forEach(entry -> indexed.put(entry.index(), entry));
      epochs.add(epoch);
    }
  }

  /**
   * A fake chain with one delivery in each block. Each request for its logs returns a single block.
   */
  private static final class Chain implements DeliveryLog {
    private final List<Logged> logs = new ArrayList<>();
    private final List<List<OutboxEntry>> calls = new ArrayList<>();

    /**
     * The entries that each block executes after their delivery, as on Algorand. If this map is not
     * empty, the deliveries contain only their entries' hashes.
     */
    private final Map<Long, List<OutboxEntry>> settled = new HashMap<>();

    private int reads;
    private boolean isDown;

    void deliver(List<OutboxEntry> history, int first, int last) {
      Hash32 after = new KeccakAccumulator().chain(STREAM, Hash32.ZERO, history).get(last);
      logs.add(
          new Logged(
              first, last, last, after, new BlockRef(calls.size(), Hash32.ZERO), calls.size()));
      calls.add(history.subList(first - 1, last));
    }

    @Override
    public Page endingAt(long block) throws IOException {
      reads++;
      if (isDown) {
        throw new IOException("down");
      }
      return new Page(
          logs.stream().skip(block).limit(1).toList(),
          settled.getOrDefault(block, List.of()),
          block - 1);
    }

    @Override
    public Contents contents(Logged delivery) {
      reads++;
      List<OutboxEntry> call = calls.get((int) delivery.position());
      return settled.isEmpty()
          ? new Contents(1, call, List.of())
          : new Contents(
              1,
              List.of(),
              call.stream()
                  .map(entry -> new KeccakAccumulator().entryHash(STREAM, entry))
                  .toList());
    }
  }

  private PastBundles bundles(Topology topology, StakeTable trusted) {
    return new PastBundles(
        STREAM,
        topology,
        C3bParameters.defaults(),
        new Peers(),
        journal,
        new CertificateVerifier(
            StakeTables.only(trusted), source.digests(), source.scheme(), new KeccakAccumulator()));
  }

  private Optional<OfferedBundle> certified(BuiltBundle bundle) {
    return Optional.of(
        new OfferedBundle(bundle.header(), bundle.body(), source.certificate(bundle, 0, 1, 2)));
  }

  private static BuiltBundle rebuilt(BuiltBundle bundle, Epoch epoch, List<OutboxEntry> content) {
    BundleHeader header = bundle.header();
    return Blocks.builder(BundleLimits.V1)
        .withEpoch(epoch)
        .build(
            header.sequence() - 1,
            header.accBefore(),
            List.of(Blocks.block(header.blockNumber(), content)))
        .getFirst();
  }

  private static List<OutboxEntry> forged(List<OutboxEntry> content) {
    return content.stream().map(entry -> entry.withPayload(Bytes.of(0xff))).toList();
  }

  /** Fills entries 1 to {@code last} for up to a simulated minute. */
  private EntrySource.Result fill(long last) throws IOException {
    InboxState inbox = new InboxState(new BlockRef(8, Hash32.ZERO), COUNT, COUNT, Epoch.FIRST, acc);
    if (entries.isEmpty()) {
      entries =
          Optional.of(
              new StreamEntries(
                  bundles,
                  _ -> Optional.of(new PastBundles.Anchor(COUNT, COUNT, acc)),
                  () -> Optional.of(new DeliveryWalk(STREAM, chain, inbox)),
                  new Index()));
    }
    EntrySource.Result result = EntrySource.Result.WORKING;
    for (int step = 0;
        step < 600 && result == EntrySource.Result.WORKING && !indexed.containsKey(1L);
        step++) {
      now += 100;
      result =
          entries
              .get()
              .fill(
                  new EntrySource.Missing(
                      STREAM, 1, indexed.isEmpty() ? last : indexed.firstKey() - 1, COUNT, acc),
                  now);
    }
    return result;
  }

  private void assertIndexed(int first, int last) {
    assertEquals(genuine.subList(first - 1, last), List.copyOf(indexed.values()));
  }

  @Test
  void oneSiblingSuppliesAGapBelowNewerBundles() throws IOException {
    holders.put(destination.replica(3), this::certified);
    fill(6);
    assertIndexed(1, 6);
    assertEquals(0, chain.reads);
  }

  @Test
  void theOwnJournalNeedsNoRequest() throws IOException {
    built.forEach(bundle ->
        journal.inbound.put(
            bundle.header().sequence(),
            new CertifiedBundle(bundle.header(), bundle.body(), source.certificate(bundle, 0))));
    fill(COUNT);
    assertIndexed(1, COUNT);
    assertEquals(List.of(), requests);
  }

  @Test
  void outgoingEntriesComeFromTheDestination() throws IOException {
    bundles = bundles(Topology.of(source.table(), destination, 0), source.table());
    holders.put(destination.replica(0), this::certified);
    fill(COUNT);
    assertIndexed(1, COUNT);
  }

  @Test
  void forgedEntriesAreRejectedEvenWithACertificate() throws IOException {
    holders.put(
        destination.replica(1),
        bundle -> certified(rebuilt(bundle, Epoch.FIRST, forged(bundle.entries()))));
    holders.put(
        destination.replica(2),
        bundle ->
            certified(bundle)
                .map(real ->
                    new OfferedBundle(
                        real.header(),
                        EntriesCodec.encode(forged(bundle.entries())),
                        real.proof())));
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));
    assertEquals(Map.of(), indexed);
    assertEquals(Set.of(destination.replica(2)), blamed);

    holders.put(destination.replica(3), this::certified);
    fill(COUNT);
    assertIndexed(1, COUNT);
  }

  @Test
  void aHeaderOfAnUnknownEpochNeedsEnoughStake() throws IOException {
    bundles = bundles(Topology.of(destination, source.table(), 0), source.inEpoch(new Epoch(9)));
    holders.put(
        destination.replica(1),
        bundle -> certified(rebuilt(bundle, new Epoch(5), bundle.entries())));
    holders.put(destination.replica(2), this::certified);
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));

    holders.put(destination.replica(3), this::certified);
    fill(COUNT);
    assertIndexed(1, COUNT);
    assertEquals(Set.of(1L), epochs);
  }

  @Test
  void anOfflinePeerIsAwaitedForALimitedTime() throws IOException {
    offline.add(destination.replica(3));
    assertEquals(EntrySource.Result.WORKING, fill(COUNT));
    assertEquals(4, requests.size(), "each connected sibling is asked twice");
    now += 60_000;
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));
  }

  @Test
  void anUnrequestedBundleIsLeftToTheStream() {
    assertFalse(
        bundles.onResponse(destination.replica(1), certified(built.getLast()).orElseThrow()));
  }

  @Test
  void theChainSuppliesWhatPeersHaveDropped() throws IOException {
    holders.put(
        destination.replica(1),
        bundle -> certified(bundle).filter(_ -> bundle.header().sequence() > 7));
    chain.deliver(genuine, 1, 4);
    chain.deliver(genuine, 5, 9);
    chain.deliver(genuine, 10, 10);
    fill(COUNT);
    assertIndexed(1, COUNT);
    assertEquals(9 + 2, chain.reads, "each page once, and two transactions");
  }

  @Test
  void entriesThatWereSettledLaterAndOutOfOrderJoinTheirDelivery() throws IOException {
    chain.deliver(genuine, 1, 4);
    chain.deliver(genuine, 5, 10);
    chain.settled.put(1L, genuine.subList(2, 10).reversed());
    chain.settled.put(7L, genuine.subList(0, 2));
    fill(COUNT);
    assertIndexed(1, COUNT);
  }

  @Test
  void aSettledEntryMustMatchItsAcceptedHash() throws IOException {
    chain.deliver(genuine, 1, 10);
    chain.settled.put(1L, forged(genuine));
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));
    assertEquals(Map.of(), indexed);
  }

  @Test
  void anEntryWithoutItsPayloadHidesNoOtherAndIsNotSearchedAgain() throws IOException {
    chain.deliver(genuine, 1, 4);
    chain.deliver(genuine, 5, 5);
    chain.deliver(genuine, 6, 10);
    List<OutboxEntry> shown =
        genuine.stream().filter(entry -> entry.index() != 5 && entry.index() != 8).toList();
    chain.settled.put(3L, shown);
    fill(COUNT);
    assertEquals(shown, List.copyOf(indexed.values()));

    EntrySource.Missing absent = new EntrySource.Missing(STREAM, 8, 8, COUNT, acc);
    assertEquals(EntrySource.Result.PRUNED, entries.orElseThrow().fill(absent, now));
    assertEquals(9 + 3, chain.reads, "each page and each transaction once");
  }

  @Test
  void entriesThatARewindUndidAreSkipped() throws IOException {
    List<OutboxEntry> undone =
        Stream.concat(genuine.stream().limit(4), forged(genuine).stream().skip(4)).toList();
    chain.deliver(undone, 1, 2);
    chain.deliver(undone, 3, 6);
    chain.deliver(undone, 7, 10);
    chain.deliver(genuine, 5, 10);
    fill(COUNT);
    assertIndexed(1, COUNT);
  }

  @Test
  void callDataMustMatchTheLoggedAccumulator() throws IOException {
    chain.deliver(genuine, 1, 4);
    chain.deliver(genuine, 5, 10);
    chain.calls.set(0, forged(chain.calls.getFirst()));
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));
    assertIndexed(5, COUNT);
  }

  @Test
  void logsMustMatchTheFinalizedInbox() throws IOException {
    chain.deliver(forged(genuine), 1, 10);
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));
    assertEquals(Map.of(), indexed);
  }

  @Test
  void onlyRepeatedRpcFailuresCountAsPruned() throws IOException {
    chain.isDown = true;
    for (int i = 1; i < StreamEntries.FAILURES_MAX; i++) {
      assertThrows(IOException.class, () -> fill(COUNT));
    }
    assertEquals(EntrySource.Result.PRUNED, fill(COUNT));
  }
}
