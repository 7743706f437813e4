package dev.mallard.testnet.game;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.picsou.internal.bundle.BundleHeaderHash;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.web3j.protocol.core.methods.response.Log;

/** One stream as its two chains show it. It certifies and delivers entries with the given keys. */
final class GameStream {
  /** With this many entries, a delivery still fits a transaction. */
  static final int DELIVERY_ENTRIES_MAX = 64;

  private static final int WORD = 32;

  final GameChain from;
  final GameChain to;
  final StreamId id;
  private final BundleLimits limits;
  private final AttestationText attestations;
  private List<BuiltBundle> bundles = List.of();

  /** The state of the Inbox. */
  record Accepted(long count, long sequence, BigInteger epoch, Hash32 acc) {}

  GameStream(GameChain from, GameChain to) throws Exception {
    this.from = from;
    this.to = to;
    this.id = new StreamId(from.file.id(), to.file.id());
    var recorded = from.outbox.limits(to.id).send();
    this.limits =
        new BundleLimits(
            recorded.component2().intValueExact(),
            recorded.component3().intValueExact(),
            recorded.component1().longValueExact());
    this.attestations =
        new AttestationText(to.file.id(), to.file.inbox(), Optional.of(from.file.outbox()));
  }

  Accepted accepted() throws Exception {
    var state = to.inbox.stream(from.id).send();
    return new Accepted(
        state.component1().longValueExact(),
        state.component2().longValueExact(),
        state.component3(),
        Hash32.of(state.component4()));
  }

  /** Returns all that the Outbox has sent, in the bundles that honest nodes build. */
  synchronized List<BuiltBundle> bundles() throws Exception {
    Hash32 acc = Hash32.of(from.outbox.stream(to.id).send().component2());
    if (bundles.isEmpty() || !bundles.getLast().header().accAfter().equals(acc)) {
      Map<BlockRef, List<OutboxEntry>> sent = new LinkedHashMap<>();
      for (Log log : from.client.logs(from.outbox.getContractAddress(), Outbox.SENT_EVENT, 0)) {
        BlockRef block =
            new BlockRef(log.getBlockNumber().longValueExact(), Hash32.fromHex(log.getBlockHash()));
        sent.computeIfAbsent(block, _ -> new ArrayList<>())
            .add(SentSearch.read(from.file, log).entry());
      }
      List<BlockEntries> blocks = new ArrayList<>();
      sent.forEach((block, entries) ->
          blocks.add(
              new BlockEntries(
                  new BlockHead(block, Hash32.ZERO, 0),
                  entries,
                  Collections.nCopies(entries.size(), Hash32.ZERO))));
      bundles =
          new BundleBuilder(id, Epoch.FIRST, limits, new KeccakAccumulator())
              .build(0, Hash32.ZERO, blocks);
    }
    return bundles;
  }

  List<OutboxEntry> sent() throws Exception {
    return bundles().stream().flatMap(bundle -> bundle.entries().stream()).toList();
  }

  /** Returns the accumulator after the given number of entries, which must have been sent. */
  Hash32 accAt(long count) throws Exception {
    return extend(Hash32.ZERO, sent().subList(0, Math.toIntExact(count)));
  }

  /**
   * Returns whether the entries that the Inbox has accepted are a prefix of those that the Outbox
   * has sent.
   */
  boolean hasGenuineEntries() throws Exception {
    Accepted state = accepted();
    return state.count() <= sent().size() && accAt(state.count()).equals(state.acc());
  }

  /** Returns whether the Inbox's entries or its bundle number differ from the Outbox's. */
  boolean hasDiverged() throws Exception {
    Accepted state = accepted();
    return state.count() > 0
        && bundles().stream()
            .map(BuiltBundle::header)
            .noneMatch(header ->
                header.sequence() == state.sequence() && header.accAfter().equals(state.acc()));
  }

  /** Returns the last second in which the Inbox trusts its validator set. */
  long expiry() throws Exception {
    return to.inbox.tableEnd(from.id).send().longValueExact();
  }

  boolean isPaused() throws Exception {
    return to.bridge.isPaused(from.id).send();
  }

  /** Returns whether the keys are a quorum of a set that the Inbox still trusts. */
  boolean isSignedBy(Collection<BridgeKey> keys) throws Exception {
    return expiry() > to.now().getEpochSecond() && !quorum(accepted().epoch(), keys).isEmpty();
  }

  /**
   * Returns the given keys by their index in the Inbox's validator set, or an empty map if they
   * have too little stake for a certificate.
   */
  SortedMap<Integer, BridgeKey> quorum(BigInteger epoch, Collection<BridgeKey> keys)
      throws Exception {
    var set = to.inbox.stakeTable(from.id, epoch).send();
    SortedMap<Integer, BridgeKey> signers = new TreeMap<>();
    BigInteger absent = set.component2().stream().reduce(BigInteger.ZERO, BigInteger::add);
    for (BridgeKey key : keys) {
      int place = set.component1().indexOf(key.address().toHex());
      if (place >= 0) {
        signers.put(place, key);
        absent = absent.subtract(set.component2().get(place));
      }
    }
    return absent.compareTo(set.component3()) <= 0 ? signers : new TreeMap<>();
  }

  /** Delivers the pending bundles as far as the keys can, and returns whether there were any. */
  boolean relay(Collection<BridgeKey> keys) throws Exception {
    boolean hasDelivered = false;
    while (hasGenuineEntries() && relayOnce(keys)) {
      hasDelivered = true;
    }
    return hasDelivered;
  }

  private boolean relayOnce(Collection<BridgeKey> keys) throws Exception {
    List<BuiltBundle> all = bundles();
    List<OutboxEntry> entries = new ArrayList<>();
    long count = accepted().count();
    int next = (int) all.stream().filter(bundle -> bundle.header().lastIndex() <= count).count();
    while (next < all.size()
        && entries.size() < DELIVERY_ENTRIES_MAX
        && (entries.isEmpty() || !TableUpdate.isIn(entries.getLast()))) {
      all.get(next++).entries().stream().filter(one -> one.index() > count).forEach(entries::add);
    }
    if (entries.isEmpty()) {
      return false;
    }
    BundleHeader last = all.get(next - 1).header();
    return deliver(entries, last.sequence(), BundleHeaderHash.of(last), keys);
  }

  /** Gives the entries the indexes that follow the Inbox's count. */
  List<OutboxEntry> numbered(List<OutboxEntry> entries) throws Exception {
    long count = accepted().count();
    return IntStream.range(0, entries.size())
        .mapToObj(i -> entries.get(i).at(count + 1 + i, 0))
        .toList();
  }

  /** Certifies any entries, and returns whether the Inbox has accepted them. */
  boolean deliver(
      List<OutboxEntry> entries, long sequence, Hash32 header, Collection<BridgeKey> keys)
      throws Exception {
    Accepted state = accepted();
    SortedMap<Integer, BridgeKey> signers = quorum(state.epoch(), keys);
    if (signers.isEmpty()) {
      return false;
    }
    Epoch epoch = new Epoch(state.epoch().longValueExact());
    Hash32 acc = extend(state.acc(), entries);
    byte[] text = attestations.of(id, epoch, sequence, entries.getLast().index(), acc, header);
    byte[] codes = new byte[signers.lastKey() / 4 + 1];
    ByteBuffer signatures = ByteBuffer.allocate(2 * WORD * signers.size());
    signers.forEach((place, key) -> {
      byte[] compact = key.sign(text).compact().toArray();
      codes[place / 4] |= (byte) ((compact[WORD] < 0 ? 0b11 : 0b10) << (6 - 2 * (place % 4)));
      compact[WORD] &= 0x7f;
      signatures.put(compact);
    });
    Inbox.Certificate certificate =
        new Inbox.Certificate(
            state.epoch(),
            BigInteger.valueOf(sequence),
            header.toBytes(),
            codes,
            signatures.array());
    List<Inbox.Entry> encoded = entries.stream().map(InboxCalls::entry).toList();
    return to.attempt(
        Account.RELAYER.address(), to.inbox, to.inbox.deliver(from.id, encoded, certificate));
  }

  Signature sign(BundleHeader header, BridgeKey key) {
    return key.sign(
        attestations.of(
            id,
            header.epoch(),
            header.sequence(),
            header.lastIndex(),
            header.accAfter(),
            BundleHeaderHash.of(header)));
  }

  Hash32 hash(OutboxEntry entry) {
    return new KeccakAccumulator().entryHash(id, entry);
  }

  private Hash32 extend(Hash32 start, List<OutboxEntry> entries) {
    Hash32 acc = start;
    for (OutboxEntry entry : entries) {
      acc = KeccakAccumulator.extend(acc, hash(entry));
    }
    return acc;
  }
}
