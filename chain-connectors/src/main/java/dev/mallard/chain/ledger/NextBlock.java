package dev.mallard.chain.ledger;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.StreamAccumulator;
import dev.mallard.chain.Submission;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the next block of a ledger, and enforces the ordering and limits that the Outbox and the
 * Inbox enforce on other chains. Unlike an Inbox, it does not verify certificates.
 */
final class NextBlock {
  /**
   * The interval, in entries, at which an outgoing stream requests a receipt. Entries can be pruned
   * only after a receipt has confirmed them.
   */
  private static final int RECEIPT_INTERVAL = 16;

  /**
   * The maximum number of entries in one outgoing stream that may await a receipt. Sending messages
   * beyond this limit fails ([G-4]).
   */
  private static final int UNCONFIRMED_MAX = 4_096;

  /**
   * If this many entries sent to a remote ledger await its receipts, the local ledger stops sending
   * receipts to it, because each one would be another entry to keep. Only a Byzantine ledger keeps
   * sending messages while it confirms none of these entries.
   */
  private static final int UNCONFIRMED_RECEIPTS_MAX = 8 * UNCONFIRMED_MAX;

  static final Accumulator ACCUMULATOR = new StreamAccumulator();

  private final RsmId own;
  private final LedgerBlock last;
  private final long timeSeconds;
  private final Map<RsmId, LinkState> links;
  private final Map<RsmId, LedgerBlock.SentEntries> sent = new HashMap<>();
  private Optional<LedgerBlock.AcceptedDelivery> arrival = Optional.empty();
  private Optional<StakeTable> connected = Optional.empty();
  private Optional<Registry> validators = Optional.empty();
  private LedgerBlock.LocalSet localSet;
  private final Map<RsmId, Long> digestsFrom;

  /**
   * Starts an empty block that follows {@code last}.
   *
   * @param nowSeconds the block's timestamp, from the writer's clock. It may be earlier than the
   *     timestamp of {@code last}; otherwise one writer with a fast clock would advance the
   *     ledger's time for all writers
   */
  NextBlock(LedgerBlock last, long nowSeconds) {
    this.own = last.chain();
    this.last = last;
    this.timeSeconds = nowSeconds;
    this.links = new HashMap<>(last.links());
    this.localSet = last.localSet();
    this.digestsFrom = new HashMap<>(last.digestsFrom());
  }

  long number() {
    return last.number() + 1;
  }

  /**
   * Returns the finished block, with zero in place of its own hash.
   *
   * @param writer an id unique to this block, by which the node that appends the block can
   *     recognize it
   */
  LedgerBlock block(String writer) {
    BlockHead head =
        new BlockHead(new BlockRef(number(), Hash32.ZERO), last.ref().hash(), timeSeconds);
    return new LedgerBlock(
        own, head, writer, links, sent, arrival, connected, validators, localSet, digestsFrom);
  }

  /** Returns a stream's accumulator after the given entries ([OUT-1]). */
  static Hash32 extend(StreamId stream, Hash32 before, List<OutboxEntry> entries) {
    return ACCUMULATOR.chain(stream, before, entries).getLast();
  }

  /**
   * Connects the remote RSM that {@code remoteSet} belongs to, and trusts that set. If the RSM is
   * already connected, the set replaces the trusted one only if its epoch is later ([EPOCH-8]).
   *
   * @return false if nothing changes
   */
  boolean connect(NamedTable remoteSet, boolean hasContracts) {
    RsmId other = remoteSet.table().rsm();
    if (links.containsKey(other)) {
      boolean isNewer = adoptIfNewer(remoteSet);
      append(
          other, confirmation(other).stream().map(payload -> systemEntry(own, payload)).toList());
      return isNewer;
    }
    Epoch first = new Epoch(Math.max(1, localSet.epoch()));
    links.put(
        other,
        new LinkState(
            hasContracts,
            first,
            LinkState.Position.START,
            0,
            Bytes.EMPTY,
            LinkState.Position.START,
            trust(remoteSet)));
    return true;
  }

  private boolean adoptIfNewer(NamedTable remoteSet) {
    LinkState link = link(remoteSet.table().rsm());
    boolean isNewer = remoteSet.table().epoch().compareTo(link.believed().epoch()) > 0;
    if (isNewer) {
      links.put(remoteSet.table().rsm(), link.withTrustedSet(trust(remoteSet)));
    }
    return isNewer;
  }

  private LinkState.Belief trust(NamedTable remoteSet) {
    connected = Optional.of(remoteSet.table());
    return new LinkState.Belief(remoteSet.table().epoch(), number(), remoteSet.endSeconds());
  }

  /**
   * Returns the payload that tells a remote chain that this block adopts its new validator set.
   * Returns empty if the block adopts no set, or if the remote chain has no contracts: only
   * contracts need the confirmation, to let departed validators unbond.
   */
  private Optional<Bytes> confirmation(RsmId other) {
    return connected
        .filter(table -> link(other).hasContracts())
        .map(table -> Receipts.confirmation(table.epoch()));
  }

  /**
   * Starts the ledger's next epoch, and announces its validator set to all connected chains
   * ([EPOCH-1]).
   *
   * @param endSeconds the last second of the set's trusting period ([EPOCH-5])
   * @return false if the set is not for the next epoch
   */
  boolean startEpoch(Registry next, long endSeconds) {
    if (next.table().epoch().number() != localSet.epoch() + 1) {
      return false;
    }
    validators = Optional.of(next);
    localSet = new LedgerBlock.LocalSet(localSet.epoch() + 1, number(), endSeconds);
    OutboxEntry update = systemEntry(own, TableUpdate.write(next.table(), endSeconds));
    List.copyOf(links.keySet()).forEach(other -> append(other, List.of(update)));
    return true;
  }

  /**
   * Returns a system entry (one that the bridge itself sends) with 0 as a placeholder index. Its
   * sender is the chain id as an address, which a ledger uses in place of an Inbox address.
   * Evidence of misbehaviour is bound to that address.
   */
  static OutboxEntry systemEntry(RsmId chain, Bytes payload) {
    return new OutboxEntry(
        0,
        Bytes.wrap(chain.asAddress().toBytes()),
        Bytes.wrap(BridgeAddress.ZERO.toBytes()),
        0,
        OutboxEntry.SYSTEM,
        0,
        BigInteger.ZERO,
        payload);
  }

  /**
   * Records that the blocks after this one may hold digests in place of the payloads sent to {@code
   * destination} ([OUT-4]). Returns false if this switch is already recorded.
   */
  boolean switchToDigests(RsmId destination) {
    if (link(destination).hasContracts()) {
      throw new IllegalArgumentException(
          "the contracts of chain " + destination + " require full payloads, not digests");
    }
    return digestsFrom.putIfAbsent(destination, number()) == null;
  }

  boolean moveBookmark(RsmId destination, Bytes from, Bytes to) {
    LinkState link = link(destination);
    links.put(destination, link.withBookmark(to));
    return link.bookmark().equals(from);
  }

  /** Appends messages to the outgoing stream to {@code destination}. */
  void send(RsmId destination, List<LedgerMessage> messages) {
    send(destination, messages, 0);
  }

  /**
   * Appends messages to the outgoing stream to {@code destination}, and sets the given {@link
   * OutboxEntry} flags on each entry.
   */
  void send(RsmId destination, List<LedgerMessage> messages, int flags) {
    LinkState link = link(destination);
    if (!messages.isEmpty() && link.unconfirmed() + messages.size() > UNCONFIRMED_MAX) {
      throw new IllegalArgumentException(
          link.unconfirmed()
              + " messages await receipts from chain "
              + destination
              + ", and the limit is "
              + UNCONFIRMED_MAX
              + ": send again when it has caught up");
    }
    append(
        destination,
        messages.stream().map(message -> message.entry(link.hasContracts()).at(0, flags)).toList());
  }

  LinkState link(RsmId other) {
    LinkState link = links.get(other);
    if (link == null) {
      throw new IllegalArgumentException(
          "chain " + other + " is not connected; connected chains: " + links.keySet());
    }
    return link;
  }

  /**
   * Assigns indexes to the entries, appends them to the outgoing stream, and adds the number of
   * bundles that they form to the stream's bundle count ([OUT-3]). Call this at most once for each
   * destination in a block.
   */
  private void append(RsmId destination, List<OutboxEntry> unnumbered) {
    if (unnumbered.isEmpty()) {
      return;
    }
    LinkState.Position before = link(destination).sent();
    List<OutboxEntry> entries = new ArrayList<>();
    for (OutboxEntry entry : unnumbered) {
      long index = before.count() + entries.size() + 1;
      entries.add(entry.at(index, index % RECEIPT_INTERVAL == 0 ? OutboxEntry.RECEIPT : 0));
    }
    long bundles = before.bundles();
    for (int at = 0; at < entries.size(); at = BundleLimits.V1.cut(entries, at)) {
      bundles++;
    }
    Hash32 acc = extend(new StreamId(own, destination), before.acc(), entries);
    links.put(
        destination,
        link(destination)
            .withSent(new LinkState.Position(entries.getLast().index(), bundles, acc)));
    sent.put(destination, new LedgerBlock.SentEntries(before, entries));
  }

  /** Returns why a delivery cannot be accepted ([DLV-1], [DLV-3]), or empty if it can. */
  Optional<Submission> rejection(Delivery delivery) {
    RsmId source = delivery.stream().source();
    LinkState link = links.get(source);
    if (link == null) {
      return Optional.of(new Submission.Refused("chain " + source + " is not connected"));
    }
    if (delivery.firstIndex() <= link.accepted().count()) {
      return Optional.of(new Submission.AlreadyDelivered());
    }
    if (!link.accepted()
        .equals(
            new LinkState.Position(
                delivery.firstIndex() - 1, delivery.previousSequence(), delivery.previousAcc()))) {
      return Optional.of(
          new Submission.Refused(
              "message " + delivery.firstIndex() + " is not the next one of " + delivery.stream()));
    }
    if (timeSeconds > link.believed().endSeconds()
        || !delivery.epoch().equals(link.believed().epoch())) {
      return Optional.of(
          new Submission.Refused(
              "there is no trusted validator set for chain "
                  + source
                  + " of epoch "
                  + delivery.epoch()
                  + "; `mallard ledger connect` registers the current set"));
    }
    return Optional.empty();
  }

  /**
   * Accepts a delivery that has passed {@link #rejection}, and sends back the receipts and outcome
   * notifications that its entries request ([DLV-4]). If the last entry announces a newer validator
   * set, that set becomes the trusted one.
   *
   * @param acc the accumulator after the delivery's entries
   */
  void accept(Delivery delivery, Hash32 acc, LedgerBlock.AcceptedDelivery arrived) {
    RsmId source = arrived.source();
    LinkState link = link(source);
    long reported =
        arrived.reports().stream().mapToLong(Receipts.Report::lastIndex).max().orElse(0);
    links.put(
        source,
        link.withAccepted(
            new LinkState.Position(delivery.lastIndex(), delivery.sequence(), acc),
            Math.clamp(reported, link.confirmed(), link.sent().count())));
    arrival = Optional.of(arrived);
    NamedTable.fromEntry(source, delivery.entries().getLast()).ifPresent(this::adoptIfNewer);
    append(source, receipts(source, delivery.entries(), arrived.outcomes()));
  }

  private List<OutboxEntry> receipts(
      RsmId source, List<OutboxEntry> entries, List<Outcome> outcomes) {
    LinkState link = link(source);
    List<Bytes> replies = new ArrayList<>();
    for (int i = 0; link.hasContracts() && i < entries.size(); i++) {
      Receipts.answer(entries.get(i), outcomes.get(i)).ifPresent(replies::add);
    }
    confirmation(source).ifPresent(replies::add);
    boolean isReceiptRequested =
        entries.stream()
            .anyMatch(entry -> entry.has(OutboxEntry.RECEIPT) || entry.fee().signum() > 0);
    if (isReceiptRequested
        && (link.hasContracts() || link.unconfirmed() < UNCONFIRMED_RECEIPTS_MAX)) {
      replies.add(Receipts.report(entries, outcomes));
    }
    return replies.stream().map(payload -> systemEntry(own, payload)).toList();
  }
}
