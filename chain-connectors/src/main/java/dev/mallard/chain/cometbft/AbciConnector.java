package dev.mallard.chain.cometbft;

import static dev.mallard.chain.cometbft.AbciJson.hash;
import static dev.mallard.chain.cometbft.AbciJson.number;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;

/**
 * Connects a CometBFT chain that has no contracts and runs the ABCI application in {@code
 * testnet/src/main/abci}. Every value read is proven against the app hash of a header that the
 * light client has verified. See docs/integrate/COMETBFT.md.
 */
public final class AbciConnector implements ChainConnector, ValidatorList {
  /** The maximum number of entries that one {@code readOutbox} call returns ([G-4]). */
  private static final int READ_ENTRIES_MAX = 256;

  /**
   * The latest end of a trusting period that this connector reports, in seconds since 1970. A
   * remote chain may announce any value; the cap prevents an overflow when it is converted to
   * milliseconds.
   */
  private static final long END_SECONDS_MAX = Long.MAX_VALUE / 2_000;

  private final RsmId own;
  private final Optional<AbciAccount> account;
  private final CometNodes nodes;
  private final ProvenChain chain;
  private final Accumulator accumulator = new KeccakAccumulator();

  /**
   * Creates a connector without sending any request.
   *
   * @param provenBlock the file in which the light client saves a recently verified block
   * @param account the signing key, or empty for a read-only connector
   */
  public AbciConnector(
      RsmId own,
      LightClientOptions options,
      Path provenBlock,
      Optional<AbciAccount> account,
      InstantSource clock) {
    this.own = own;
    this.account = account;
    this.nodes = new CometNodes(options.cometUrls(), clock);
    this.chain = new ProvenChain(own, nodes, new LightClient(options, provenBlock, clock));
  }

  @Override
  public RsmId rsm() {
    return own;
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    BlockHead head = chain.advance().head();
    return new ChainHeads(head, head);
  }

  // --- outbox ---

  @Override
  public OutboxCursor start(StreamId stream) {
    return new OutboxCursor(new BlockRef(0, Hash32.ZERO), 0, Hash32.ZERO);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    BlockRef found = chain.block(cursor.block().number());
    if (!found.equals(cursor.block())) {
      return new OutboxRead.FinalityBroken(cursor.block(), found);
    }
    ProvenState state = chain.stateAfter(finalized.ref());
    JsonNode link = state.link(stream.destination());
    long sent = number(link, "sent");
    List<BlockEntries> blocks = new ArrayList<>();
    Hash32 acc = cursor.acc();
    for (long count = cursor.count(); count < sent; count++) {
      JsonNode outboxRecord = state.get("out/" + stream.destination().value() + "/" + (count + 1));
      BlockHead block = AbciJson.head(outboxRecord.required("block"));
      boolean isSameBlock = !blocks.isEmpty() && blocks.getLast().block().equals(block);
      if (count - cursor.count() == READ_ENTRIES_MAX
          || (!isSameBlock && blocks.size() == blocksMax)) {
        BlockRef parent = new BlockRef(block.ref().number() - 1, block.parentHash());
        return new OutboxRead.Progress(blocks, new OutboxCursor(parent, count, acc));
      }
      OutboxEntry entry = AbciJson.entry(outboxRecord.required("entry"));
      List<Hash32> accs = accumulator.chain(stream, acc, List.of(entry));
      acc = accs.getLast();
      BlockEntries blockEntries =
          new BlockEntries(block, List.of(entry), List.of(hash(outboxRecord, "tx")), accs);
      blocks.add(isSameBlock ? blocks.removeLast().and(blockEntries) : blockEntries);
    }
    return acc.equals(hash(link, "sentAcc"))
        ? new OutboxRead.Progress(blocks, new OutboxCursor(finalized.ref(), sent, acc))
        : new OutboxRead.Suspect(
            "the entries up to " + sent + " do not match the chain's accumulator");
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return new Epoch(number(latestState().link(outgoing.destination()), "firstEpoch"));
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    JsonNode link = latestState().link(outgoing.destination());
    return number(link, "reported") == number(link, "messages");
  }

  // --- inbox ---

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    JsonNode link = chain.stateAfter(at).link(stream.source());
    return new InboxState(
        at,
        number(link, "accepted"),
        number(link, "sequence"),
        new Epoch(number(link, "epoch")),
        hash(link, "acceptedAcc"));
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    RsmId source = incoming.source();
    ProvenState state = chain.stateAfter(toBlock);
    long before = deliveries(chain.stateAfter(Math.max(0, fromBlock - 1)), source);
    long last = deliveries(state, source);
    List<InboxEvent> events = new ArrayList<>();
    for (long delivery = before + 1; delivery <= last; delivery++) {
      events.addAll(AbciJson.events(state.get("delivery/" + source.value() + "/" + delivery)));
    }
    return events;
  }

  private static long deliveries(ProvenState state, RsmId source) throws ChainUnavailableException {
    return state.findLink(source).map(link -> number(link, "deliveries")).orElse(0L);
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return latestState().table(source, epoch);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    ProvenState state = chain.stateAfter(at);
    long end =
        TableUpdate.end(state.tableUpdate(source, new Epoch(number(state.link(source), "epoch"))));
    return Optional.of(
        Instant.ofEpochSecond(end < 0 ? END_SECONDS_MAX : Math.min(end, END_SECONDS_MAX)));
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new AbciSubmitter(incoming.source(), chain, nodes, account.orElseThrow());
  }

  // --- validators ---

  /**
   * Returns the current validators. A validator's stake is its voting power, as CometBFT's {@code
   * /validators} RPC reports it; its bridge key and endpoint come from the application's state.
   */
  @Override
  public Registry read() throws ChainUnavailableException {
    ProvenChain.Tip tip = chain.advance();
    JsonNode council = tip.state().get("council");
    StakeTable announced = tip.state().table(own, new Epoch(number(council, "epoch")));
    Map<Bytes, Long> powers = new HashMap<>();
    tip.validators()
        .validators()
        .forEach(validator -> powers.put(validator.publicKey(), validator.power()));
    List<RegistryEntry> entries = new ArrayList<>();
    for (JsonNode member : council.required("members")) {
      Stake stake =
          new Stake(
              BigInteger.valueOf(powers.getOrDefault(AbciJson.bytes(member, "consensusKey"), 0L)));
      entries.add(
          new RegistryEntry(
              new Validator(entries.size(), AbciJson.address(member, "key"), stake),
              member.required("endpoint").stringValue()));
    }
    if (entries.size() != powers.size()
        || !entries.stream()
            .map(RegistryEntry::validator)
            .toList()
            .equals(announced.validators())) {
      throw new ChainUnavailableException(
          "chain "
              + own
              + " announces a validator set that differs from the one that signs its blocks");
    }
    return new Registry(announced, entries);
  }

  @Override
  public StakeTable table(Epoch epoch) throws ChainUnavailableException {
    return latestState().table(own, epoch);
  }

  /**
   * Returns whether the key has ever been a validator. This chain has no bonds, so every former
   * validator counts as bonded, and its node may keep serving the bundles of its epochs
   * ([EPOCH-4]).
   */
  @Override
  public boolean isBonded(BridgeAddress key) throws ChainUnavailableException {
    return latestState().find("member/" + Bytes.wrap(key.toBytes()).toHexString()).isPresent();
  }

  private ProvenState latestState() throws ChainUnavailableException {
    return chain.advance().state();
  }

  /** Does nothing: this connector has no new-head notifications, so the node polls. */
  @Override
  public void onHeadHint(Runnable hint) {}

  @Override
  public ChainHealth health() {
    return nodes.health();
  }

  @Override
  public void close() {}
}
