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
import dev.mallard.stake.StakeTable;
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
 * The ledger client, with which an owner connects other chains and sets the validators, and
 * applications send messages. On a chain with contracts, these would be contract calls. Calls are
 * blocking. Thread-safe.
 */
public final class LedgerDesk implements AutoCloseable {
  /**
   * The trusting period: how long other chains trust a ledger's validator set, unless a newer one
   * replaces it ([EPOCH-5]).
   */
  private static final Duration TRUSTING_PERIOD = Duration.ofDays(366);

  private static final int ATTEMPTS_MAX = 100;

  private final RsmId own;
  private final Ledger ledger;
  private final InstantSource clock;
  private final LedgerBlocks blocks;
  private final Optional<PayloadStore> payloads;
  private volatile Nodes nodes = new Nodes(0, Set.of());

  /** Creates a client without contacting the ledger. */
  public LedgerDesk(RsmId own, Ledger ledger, InstantSource clock) {
    this(own, ledger, clock, Optional.empty());
  }

  /**
   * Creates a client for a node. A payload store enables {@link #sendDigest}, and is closed
   * together with this client.
   */
  public LedgerDesk(
      RsmId own, Ledger ledger, InstantSource clock, Optional<PayloadStore> payloads) {
    this.payloads = payloads;
    this.own = own;
    this.ledger = ledger;
    this.clock = clock;
    this.blocks = new LedgerBlocks(own, ledger, clock);
  }

  /**
   * Creates a client for an existing ledger, whose chain id it reads from the newest block. Closes
   * the ledger if that fails.
   */
  public static LedgerDesk of(Ledger ledger, InstantSource clock) throws IOException {
    try {
      long newest = ledger.newest();
      if (newest == 0) {
        throw new IOException(
            "there is no ledger yet. Check that this is the nodes' chain.ledger. On etcd, the"
                + " ledger is created once the bridge node of every member has started");
      }
      Map.Entry<Long, byte[]> block = Objects.requireNonNull(ledger.read(newest, 1).firstEntry());
      return new LedgerDesk(
          new BlockCodec().decode(block.getKey(), block.getValue()).chain(), ledger, clock);
    } catch (IOException e) {
      ledger.close();
      throw new IOException(ledger.name() + ": " + e.getMessage(), e);
    }
  }

  /** Returns the ledger's chain id. */
  public RsmId rsm() {
    return own;
  }

  /** Returns the clock that timestamps new blocks. */
  public InstantSource clock() {
    return clock;
  }

  public Ledger ledger() {
    return ledger;
  }

  /**
   * Returns this node's store for payloads of which the blocks hold only a digest, or empty if it
   * has no such store.
   */
  public Optional<PayloadStore> payloads() {
    return payloads;
  }

  LedgerBlocks blocks() {
    return blocks;
  }

  /**
   * Connects another RSM, so that messages can flow in both directions. If it is already connected,
   * a validator set of a later epoch replaces the trusted one, for example after the trusted set
   * has expired ([EPOCH-8]).
   *
   * @param validators the remote validator set to trust; the remote RSM's owner must have confirmed
   *     it
   * @return false if the RSM was already connected and nothing changed
   */
  public boolean connect(NamedTable validators, boolean hasContracts) throws IOException {
    if (validators.table().rsm().equals(own)) {
      throw new IOException("both ledgers have chain id " + own + ": the ids must differ");
    }
    return blocks.append(next -> next.connect(validators, hasContracts)).isPresent();
  }

  /**
   * Starts an epoch with the given members as this ledger's validator set. Each member has a stake
   * of 1, and may crash but is not Byzantine. The set is announced to all connected chains
   * ([EPOCH-1]). An unchanged set is renewed only after half of its trusting period.
   *
   * @param members the endpoint of each member's node, by bridge key
   * @return whether a new epoch has begun
   */
  public boolean name(Map<BridgeAddress, String> members) throws IOException {
    List<RegistryEntry> entries = new ArrayList<>();
    members.forEach((key, endpoint) ->
        entries.add(new RegistryEntry(new Validator(0, key, new Stake(BigInteger.ONE)), endpoint)));
    LedgerBlock.LocalSet localSet = blocks.newest().localSet();
    Registry registry =
        Registry.of(
            own,
            new Epoch(localSet.epoch() + 1),
            entries,
            FaultModel.cft(new Stake(BigInteger.valueOf(entries.size()))));
    Instant now = clock.instant();
    boolean isFresh =
        now.plus(TRUSTING_PERIOD.dividedBy(2)).getEpochSecond() < localSet.endSeconds();
    if (isFresh && validators().read().entries().equals(registry.entries())) {
      return false;
    }
    return blocks
        .append(next -> next.startEpoch(registry, now.plus(TRUSTING_PERIOD).getEpochSecond()))
        .isPresent();
  }

  /** Returns whether the ledger has a validator set yet. */
  public boolean hasEpoch() throws ChainUnavailableException {
    return blocks.newest().localSet().epoch() > 0;
  }

  /** Returns a view of this ledger's validator sets, as recorded by {@link #name}. */
  public ValidatorList validators() {
    return new LedgerValidators(blocks);
  }

  /**
   * Returns the current validator set and its expiry, which another chain needs to {@link #connect}
   * to this ledger.
   */
  public NamedTable table() throws IOException {
    return new NamedTable(validators().read().table(), blocks.newest().localSet().endSeconds());
  }

  /** Returns the current state of the streams with each connected chain. */
  public Map<RsmId, LinkState> links() throws ChainUnavailableException {
    return blocks.newest().links();
  }

  /** Returns the current state of the streams with the given chain, which must be connected. */
  public LinkState link(RsmId other) throws ChainUnavailableException {
    return blocks.newest().requireLink(other);
  }

  /**
   * Returns a recent, possibly stale state of the streams with the given chain. On a busy ledger
   * this is much faster than {@link #link}.
   */
  public LinkState recentLink(RsmId other) throws ChainUnavailableException {
    return blocks.recent().requireLink(other);
  }

  /**
   * Sends messages in the given order.
   *
   * @return the index of the last message
   * @throws IllegalArgumentException if the destination is not connected, a message exceeds its
   *     limits, or too many entries await its receipts
   * @throws ChainUnavailableException if the ledger is unreachable; the messages may have been sent
   *     nevertheless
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
   * Sends messages as {@link #send} does, and moves the stream's bookmark (an opaque position in
   * the sender's data source) from {@code from} to {@code to} in the same block. A sender that
   * derives its messages from another source uses this to send each exactly once.
   *
   * @return false, with nothing sent, if the bookmark is not at {@code from} because another sender
   *     moved it first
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

  /**
   * Sends a message as {@link #sendFrom} does, and requests a receipt, which allows all entries
   * sent so far to be pruned.
   */
  public boolean sendForReceipt(RsmId destination, Bytes from, Bytes to, LedgerMessage message)
      throws ChainUnavailableException {
    return sendFrom(destination, from, to, List.of(message), OutboxEntry.RECEIPT);
  }

  /**
   * Sends a message as {@link #sendFrom} does, but writes only the payload's digest into the block.
   * The payload is first stored on a majority of the ledger's nodes ([OUT-4]).
   *
   * @throws IllegalArgumentException if the stream has not {@link #switchToDigests switched} to
   *     digests, or this client has no payload store
   */
  public boolean sendDigest(RsmId destination, Bytes from, Bytes to, LedgerMessage message)
      throws IOException {
    // The result is unused: the call only validates the message's size and gas limit.
    message.entry(false);
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      LedgerBlock newest = attempt == 0 ? blocks.recent() : blocks.newest();
      if (payloads.isEmpty() || !newest.digestsFrom().containsKey(destination)) {
        throw new IllegalArgumentException(
            "chain " + destination + " requires full payloads in blocks, not digests");
      }
      LinkState link = newest.requireLink(destination);
      if (attempt > 0 && !link.bookmark().equals(from)) {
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
            // The payload was stored under the stream's next index. If another entry has
            // taken that index meanwhile, such as a receipt or a validator set update, start
            // over. After an update, a majority of the new set must store the payload.
            boolean isNext =
                next.link(destination).sent().equals(link.sent())
                    && next.moveBookmark(destination, from, to);
            if (isNext) {
              next.send(destination, List.of(reference), id.hash().flag());
            }
            return isNext;
          };
      if (blocks.appendOptimistically(content).isPresent()) {
        return true;
      }
    }
    throw new IOException(
        "the message conflicted with concurrent entries " + ATTEMPTS_MAX + " times");
  }

  /** Returns the bridge keys of the ledger's validators as of the given block. */
  Set<BridgeAddress> nodes(LedgerBlock asOf) throws IOException {
    Nodes cached = nodes;
    if (cached.blockNumber() != asOf.localSet().blockNumber()) {
      cached =
          new Nodes(
              asOf.localSet().blockNumber(),
              new LedgerValidators(blocks)
                  .registryAt(asOf).table().validators().stream()
                      .map(Validator::key)
                      .collect(Collectors.toUnmodifiableSet()));
      nodes = cached;
    }
    return cached.keys();
  }

  private record Nodes(long blockNumber, Set<BridgeAddress> keys) {}

  /**
   * Allows {@link #sendDigest} from the next block on, permanently. Call it only once all nodes of
   * both ledgers support block version 2: older ones can no longer read this ledger.
   */
  public void switchToDigests(RsmId destination) throws ChainUnavailableException {
    blocks.append(next -> next.switchToDigests(destination));
  }

  /**
   * Returns the number of the block in which {@link #switchToDigests} was recorded for the stream
   * to the given chain, or empty if that stream has not switched.
   */
  public Optional<Long> digestsFrom(RsmId destination) throws ChainUnavailableException {
    return Optional.ofNullable(blocks.newest().digestsFrom().get(destination));
  }

  /**
   * Returns whether {@code position} is part of the history of the outgoing stream to the given
   * chain: after that many entries, the stream had that accumulator. Also returns true if the
   * blocks needed to check this have been pruned. If the destination has accepted the position, a
   * result of false means that this ledger has lost blocks.
   */
  public boolean hasSent(RsmId destination, LinkState.Position position)
      throws ChainUnavailableException {
    LedgerBlock newest = blocks.newest();
    LinkState.Position end = newest.sentAfter(destination);
    for (long from = 1; position.count() < end.count() && from <= newest.number(); ) {
      for (LedgerBlock block : blocks.blocks(from, newest.number())) {
        if (block.sentAfter(destination).count() > position.count()) {
          LedgerBlock.SentEntries sent = block.sentTo(destination);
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

  /** Reads a ledger's own validator sets from its blocks. */
  static final class LedgerValidators implements ValidatorList {
    private final LedgerBlocks blocks;

    LedgerValidators(LedgerBlocks blocks) {
      this.blocks = blocks;
    }

    @Override
    public Registry read() throws IOException {
      return registryAt(blocks.newest());
    }

    Registry registryAt(LedgerBlock asOf) throws IOException {
      long at = asOf.localSet().blockNumber();
      if (at == 0) {
        throw new ChainUnavailableException(
            "its ledger has no validator set yet: on etcd, start the bridge node of every member; for"
                + " a file ledger, run `mallard ledger members`");
      }
      return blocks.block(at).validators().orElseThrow();
    }

    /**
     * Returns the ledger's validator set of the given epoch. Each block records the number of the
     * block that contains its validator set, so the search goes back from the newest block one
     * epoch at a time.
     */
    @Override
    public StakeTable table(Epoch epoch) throws IOException {
      LedgerBlock block = blocks.newest();
      while (block.localSet().epoch() > epoch.number()) {
        block = blocks.block(block.localSet().blockNumber() - 1);
      }
      StakeTable found = registryAt(block).table();
      if (!found.epoch().equals(epoch)) {
        throw new ChainUnavailableException("its ledger has no epoch " + epoch);
      }
      return found;
    }

    /**
     * Returns whether the key is in the current validator set. A ledger has no bonds, so membership
     * counts as being bonded.
     */
    @Override
    public boolean isBonded(BridgeAddress key) throws IOException {
      return read().table().indexOf(key).isPresent();
    }
  }
}
