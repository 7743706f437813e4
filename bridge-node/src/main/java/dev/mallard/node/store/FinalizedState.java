package dev.mallard.node.store;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.StakesCodec;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Caches the finalized contract state that a node reads at start-up, so that it can restart even if
 * its chain node has pruned that state ([CATCH-3]). The records are additional keys of {@link
 * JournalColumns#META}, which older versions never read. All methods block, and may be called from
 * any thread.
 */
public final class FinalizedState {
  private static final int VERSION = 1;
  private static final int RECORD_BYTES_MAX = 4 << 20;
  private static final String REGISTRY = "finalized-registry";

  private final StoreDatabase database;

  public FinalizedState(StoreDatabase database) {
    this.database = database;
  }

  /**
   * The parameters that are fixed when an outgoing stream is connected.
   *
   * @param validators the validator set that certifies the stream's first bundle
   * @param outboxes the Outbox addresses that are part of the attestations' EIP-712 domains
   *     ([CERT-1]); empty if the connection uses domain version 1, which includes no Outbox
   */
  public record Origin(
      StakeTable validators, BundleLimits limits, Optional<NamedOutboxes> outboxes) {}

  /** Stores the local chain's validators and their endpoints. */
  public void saveRegistry(Registry registry) throws StoreException {
    RecordWriter out = begin(registry.table());
    registry.entries().forEach(entry -> out.blob(Bytes.wrap(utf8(entry.endpoint()))));
    write(REGISTRY, out);
  }

  /** Returns the local chain's validators and their endpoints, if they were stored. */
  public Optional<Registry> registry() throws StoreException {
    return read(
        REGISTRY,
        in -> {
          StakeTable table = table(in);
          List<RegistryEntry> entries = new ArrayList<>();
          for (Validator validator : table.validators()) {
            entries.add(
                new RegistryEntry(
                    validator, new String(in.blob().toArray(), StandardCharsets.UTF_8)));
          }
          return new Registry(table, entries);
        });
  }

  /** Stores the parameters that were fixed when the stream to {@code remote} was connected. */
  public void saveOrigin(RsmId remote, Origin origin) throws StoreException {
    // Write the Outbox addresses before the origin record. A crash then cannot leave an origin
    // record without them, which would be misread as a connection that signs no Outbox address.
    if (origin.outboxes().isPresent()) {
      NamedOutboxes named = origin.outboxes().get();
      write(outboxesKey(remote), begin().address(named.local()).address(named.remote()));
    }
    BundleLimits limits = origin.limits();
    write(
        originKey(remote),
        begin(origin.validators())
            .u32(limits.entriesMax())
            .u32(limits.payloadBytesMax())
            .u64(limits.gasMax()));
  }

  /**
   * Returns the parameters that were fixed when the stream to {@code remote} was connected, if they
   * were stored.
   */
  public Optional<Origin> origin(RsmId remote) throws StoreException {
    Optional<NamedOutboxes> outboxes =
        read(outboxesKey(remote), in -> new NamedOutboxes(in.address(), in.address()));
    return read(
        originKey(remote),
        in -> new Origin(table(in), new BundleLimits(in.u32(), in.u32(), in.u64()), outboxes));
  }

  /** Stores the remote validator set that the local Inbox trusts. */
  public void saveTrusted(BelievedTable trusted) throws StoreException {
    EpochStart start = trusted.start();
    RecordWriter out = begin(start.table()).u64(start.bundle());
    trusted.untilMillis().ifPresentOrElse(until -> out.u8(1).u64(until), () -> out.u8(0));
    write(trustedKey(start.table().rsm()), out);
  }

  /** Returns the stored validator set of {@code remote} that the local Inbox trusts, if any. */
  public Optional<BelievedTable> trusted(RsmId remote) throws StoreException {
    return read(
        trustedKey(remote),
        in ->
            new BelievedTable(
                new EpochStart(table(in), in.u64()),
                in.u8() == 0 ? Optional.empty() : Optional.of(in.u64())));
  }

  /**
   * The Inbox's administrator can replace a remote validator set and rewind the Inbox ([EPOCH-9]).
   * This record describes the latest such replacement that the node has applied to its store.
   *
   * @param eventsFrom the first block whose Inbox events are reliable; earlier events may concern
   *     forged entries
   */
  public record Replaced(InboxRecovery recovery, long eventsFrom) {}

  /**
   * Records that this node has applied the administrator's replacement of the validator set of
   * {@code remote} to its store. If the Inbox was rewound, the stored inbound bundles must have
   * been deleted first.
   */
  public void saveReplaced(RsmId remote, Replaced replaced) throws StoreException {
    InboxRecovery recovery = replaced.recovery();
    write(
        replacedKey(remote),
        begin()
            .u64(recovery.replacements())
            .u64(recovery.anchorCount())
            .u64(recovery.voidUntil())
            .u64(replaced.eventsFrom()));
  }

  /**
   * Returns the latest replacement of the validator set of {@code remote} that this node has
   * processed. If there was none, the result holds {@code InboxRecovery.NONE}.
   */
  public Replaced replaced(RsmId remote) throws StoreException {
    return read(
            replacedKey(remote),
            in -> new Replaced(new InboxRecovery(in.u64(), in.u64(), in.u64()), in.u64()))
        .orElse(new Replaced(InboxRecovery.NONE, 0));
  }

  private static String replacedKey(RsmId remote) {
    return "finalized-replaced-" + remote.value();
  }

  private static String originKey(RsmId remote) {
    return "finalized-origin-" + remote.value();
  }

  private static String outboxesKey(RsmId remote) {
    return "finalized-outboxes-" + remote.value();
  }

  private static String trustedKey(RsmId remote) {
    return "finalized-trusted-" + remote.value();
  }

  private static RecordWriter begin() {
    return new RecordWriter(RECORD_BYTES_MAX, ByteBuffer::allocate).begin(VERSION);
  }

  private static RecordWriter begin(StakeTable table) {
    return StakesCodec.putTable(
        begin().u64(table.rsm().value()).u64(table.epoch().number()), table);
  }

  private static StakeTable table(RecordReader in) throws StoreException {
    return StakesCodec.table(new RsmId(in.u64()), new Epoch(in.u64()), in);
  }

  private void write(String name, RecordWriter out) throws StoreException {
    database.putDurably(JournalColumns.META, utf8(name), out.endArray());
  }

  private <T> Optional<T> read(String name, RecordReader.Decoder<T> decoder) throws StoreException {
    byte[] key = utf8(name);
    Optional<byte[]> record = database.get(JournalColumns.META, key);
    return record.isEmpty()
        ? Optional.empty()
        : Optional.of(
            database.reader(JournalColumns.META, key, record.get()).decodeAll(VERSION, decoder));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
