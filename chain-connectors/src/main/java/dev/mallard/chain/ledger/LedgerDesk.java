package dev.mallard.chain.ledger;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * A ledger for its owner and for those who send: what calls of contracts are elsewhere. Calls
 * block; thread-safe.
 */
public final class LedgerDesk implements AutoCloseable {
  /** Others believe a ledger's validators for so long, unless newer ones are named ([EPOCH-5]). */
  private static final Duration BELIEVED = Duration.ofDays(366);

  private static final int RACES_MAX = 100;

  private final RsmId own;
  private final Ledger ledger;
  private final InstantSource clock;
  private final LedgerBlocks blocks;
  private final Optional<PayloadStore> payloads;
  private volatile Nodes nodes = new Nodes(0, Set.of());

  /** Asks nothing yet. */
  public LedgerDesk(RsmId own, Ledger ledger, InstantSource clock) {
    this(own, ledger, clock, Optional.empty());
  }

  /** The same for a node; with a store, which this closes, it can {@link #sendDigest}. */
  public LedgerDesk(
      RsmId own, Ledger ledger, InstantSource clock, Optional<PayloadStore> payloads) {
    this.payloads = payloads;
    this.own = own;
    this.ledger = ledger;
    this.clock = clock;
    this.blocks = new LedgerBlocks(own, ledger, clock);
  }

  /** Of a ledger that has blocks, and so says itself which chain it is. */
  public static LedgerDesk of(Ledger ledger, InstantSource clock) throws IOException {
    try {
      long newest = ledger.newest();
      if (newest == 0) {
        throw new IOException(
            "there is no ledger yet. Is this chain.ledger of its nodes? Beside etcd it begins when the node of every member has run");
      }
      Map.Entry<Long, byte[]> block = Objects.requireNonNull(ledger.read(newest, 1).firstEntry());
      return new LedgerDesk(
          new BlockCodec().decode(block.getKey(), block.getValue()).chain(), ledger, clock);
    } catch (IOException e) {
      ledger.close();
      throw new IOException(ledger.name() + ": " + e.getMessage(), e);
    }
  }

  /** Which chain. */
  public RsmId rsm() {
    return own;
  }

  /** The clock by which its blocks are stamped. */
  public InstantSource clock() {
    return clock;
  }

  /** Where its blocks are. */
  public Ledger ledger() {
    return ledger;
  }

  /** Where this node keeps the payloads that blocks only refer to. */
  public Optional<PayloadStore> payloads() {
    return payloads;
  }

  LedgerBlocks blocks() {
    return blocks;
  }

  /**
   * Connects another RSM: from now on messages may be sent there, and may come from there. If it is
   * connected already, but nobody believes its validators any more, this names the present ones
   * ([EPOCH-8]).
   *
   * @param validators whose word counts; their owner must have confirmed them
   * @return false if it is connected, and nothing had to change
   */
  public boolean connect(NamedTable validators, boolean hasContracts) throws IOException {
    if (validators.table().rsm().equals(own)) {
      throw new IOException("both are chain " + own + ": each needs an id of its own");
    }
    return blocks.append(next -> next.connect(validators, hasContracts)).isPresent();
  }

  /**
   * Names who validates this RSM from now on: members that may crash and don't lie, with a stake of
   * 1 each. All that are connected are told ([EPOCH-1]). The same ones are named again only when
   * half of their time is over.
   *
   * @param members where the node of each bridge key is
   * @return whether an epoch has begun
   */
  public boolean name(Map<BridgeAddress, String> members) throws IOException {
    List<RegistryEntry> entries = new ArrayList<>();
    members.forEach((key, endpoint) ->
        entries.add(new RegistryEntry(new Validator(0, key, new Stake(BigInteger.ONE)), endpoint)));
    LedgerBlock.Present present = blocks.newest().present();
    Registry named =
        Registry.of(
            own,
            new Epoch(present.epoch() + 1),
            entries,
            FaultModel.cft(new Stake(BigInteger.valueOf(entries.size()))));
    Instant now = clock.instant();
    boolean isYoung = now.plus(BELIEVED.dividedBy(2)).getEpochSecond() < present.endSeconds();
    if (isYoung && validators().read().entries().equals(named.entries())) {
      return false;
    }
    return blocks.append(next -> next.name(named, now.plus(BELIEVED).getEpochSecond())).isPresent();
  }

  /** Whether validators have been named. */
  public boolean hasEpoch() throws ChainUnavailableException {
    return blocks.newest().present().epoch() > 0;
  }

  /** Who validates this RSM, as {@link #name} has it. */
  public ValidatorList validators() {
    return new LedgerValidators(blocks);
  }

  /** The present validators, for another chain to {@link #connect} to. */
  public NamedTable table() throws IOException {
    return new NamedTable(validators().read().table(), blocks.newest().present().endSeconds());
  }

  /** Where the streams with all connected chains stand now. */
  public Map<RsmId, LinkState> links() throws ChainUnavailableException {
    return blocks.newest().links();
  }

  /** The same for one. */
  public LinkState link(RsmId other) throws ChainUnavailableException {
    return blocks.newest().requireLink(other);
  }

  /** The same as it was a moment ago, which a busy ledger tells much sooner. */
  public LinkState recentLink(RsmId other) throws ChainUnavailableException {
    return blocks.recent().requireLink(other);
  }

  /**
   * Sends messages, in this order.
   *
   * @return the index of the last one
   * @throws IllegalArgumentException if the destination is not connected, could not take one of
   *     them, or has too much to catch up with
   * @throws ChainUnavailableException if nobody answers; they may have been sent nevertheless
   */
  public long send(RsmId destination, List<LedgerMessage> messages)
      throws ChainUnavailableException {
    LedgerBlock written =
        blocks
            .append(next -> {
              next.send(destination, messages);
              return true;
            })
            .orElseThrow();
    return written.requireLink(destination).sent().count();
  }

  /**
   * As {@link #send}, for whoever makes messages of something else and must send each once: the
   * same block moves the link's bookmark.
   *
   * @return false, and nothing is sent, if the bookmark is not at {@code from}: another one was
   *     faster
   */
  public boolean sendFrom(RsmId destination, Bytes from, Bytes to, List<LedgerMessage> messages)
      throws ChainUnavailableException {
    return sendFrom(destination, from, to, messages, 0);
  }

  private boolean sendFrom(
      RsmId destination, Bytes from, Bytes to, List<LedgerMessage> messages, int flags)
      throws ChainUnavailableException {
    return blocks
        .append(next -> {
          boolean isMoved = next.moveBookmark(destination, from, to);
          if (isMoved) {
            next.send(destination, messages, flags);
          }
          return isMoved;
        })
        .isPresent();
  }

  /** As {@link #sendFrom}, and asks for a receipt, which releases all that was sent so far. */
  public boolean sendForReceipt(RsmId destination, Bytes from, Bytes to, LedgerMessage message)
      throws ChainUnavailableException {
    return sendFrom(destination, from, to, List.of(message), OutboxEntry.RECEIPT);
  }

  /**
   * As {@link #sendFrom}, but the block holds only a digest; a majority of the nodes stores the
   * payload first ([OUT-4]).
   *
   * @throws IllegalArgumentException unless the stream has {@link #switchToDigests switched}
   */
  public boolean sendDigest(RsmId destination, Bytes from, Bytes to, LedgerMessage message)
      throws IOException {
    message.entry(false); // checks its size
    for (int races = 0; races < RACES_MAX; races++) {
      LedgerBlock newest = races == 0 ? blocks.recent() : blocks.newest();
      if (payloads.isEmpty() || !newest.digestsFrom().containsKey(destination)) {
        throw new IllegalArgumentException("chain " + destination + " expects payloads in blocks");
      }
      LinkState link = newest.requireLink(destination);
      if (races > 0 && !link.bookmark().equals(from)) {
        return false;
      }
      PayloadId id =
          payloads
              .get()
              .replicate(destination, link.sent().count() + 1, message.payload(), nodes(newest));
      LedgerMessage reference =
          new LedgerMessage(
              message.sender(),
              message.recipient(),
              message.gasLimit(),
              PayloadHash.reference(id.digest()));
      Predicate<NextBlock> content =
          next -> {
            // A receipt may have taken the index; a new epoch does, and has another majority.
            boolean isNext =
                next.link(destination).sent().equals(link.sent())
                    && next.moveBookmark(destination, from, to);
            if (isNext) {
              next.send(destination, List.of(reference), id.hash().flag());
            }
            return isNext;
          };
      if (blocks.appendQuickly(content).isPresent()) {
        return true;
      }
    }
    throw new IOException("other messages were faster " + RACES_MAX + " times");
  }

  /** The bridge keys of the validators behind a block. */
  Set<BridgeAddress> nodes(LedgerBlock behind) throws IOException {
    Nodes known = nodes;
    if (known.namedAt() != behind.present().namedAt()) {
      known =
          new Nodes(
              behind.present().namedAt(),
              new LedgerValidators(blocks)
                  .named(behind).table().validators().stream()
                      .map(Validator::key)
                      .collect(Collectors.toUnmodifiableSet()));
      nodes = known;
    }
    return known.keys();
  }

  private record Nodes(long namedAt, Set<BridgeAddress> keys) {}

  /**
   * Allows {@link #sendDigest} from the next block on, permanently. Call it only once all nodes of
   * both ledgers support block version 2: older ones can no longer read this ledger.
   */
  public void switchToDigests(RsmId destination) throws ChainUnavailableException {
    blocks.append(next -> next.switchToDigests(destination));
  }

  /** The block at which the stream to a chain has switched to digests, if it has. */
  public Optional<Long> digestsFrom(RsmId destination) throws ChainUnavailableException {
    return Optional.ofNullable(blocks.newest().digestsFrom().get(destination));
  }

  /**
   * Whether the stream to a chain has passed through a position. False for one that the destination
   * has accepted means that this ledger has lost blocks. True also if the blocks that would tell
   * are released.
   */
  public boolean hasSent(RsmId destination, LinkState.Position position)
      throws ChainUnavailableException {
    LedgerBlock newest = blocks.newest();
    LinkState.Position end = newest.sentAfter(destination);
    for (long from = 1; position.count() < end.count() && from <= newest.number(); ) {
      for (LedgerBlock block : blocks.blocks(from, newest.number())) {
        if (block.sentAfter(destination).count() > position.count()) {
          LedgerBlock.Departure sent = block.sentTo(destination);
          long within = position.count() - sent.before().count();
          return within < 0
              || NextBlock.extend(
                      new StreamId(own, destination),
                      sent.before().acc(),
                      sent.entries().subList(0, (int) within))
                  .equals(position.acc());
        }
        from = block.number() + 1;
      }
    }
    return position.equals(end);
  }

  @Override
  public void close() {
    payloads.ifPresent(PayloadStore::close);
    ledger.close();
  }
}
