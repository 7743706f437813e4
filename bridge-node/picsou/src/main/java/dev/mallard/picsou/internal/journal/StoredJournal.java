package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.kv.Column;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements the journal's reads on any {@link RecordStore}, for both the node and the simulator.
 * The scans that load a stream's bundles start after the last quacked or executed bundle, so their
 * cost depends on the number of pending bundles, which flow control limits, and not on the length
 * of the stream ([CATCH-1]).
 */
public abstract class StoredJournal implements Journal {
  /** Returns the store to read from. Other threads may write to it concurrently. */
  protected abstract RecordStore records() throws StoreException;

  /** Returns the stored position in the Outbox, without loading any bundle. */
  public Optional<StoreWrite.Cursor> readCursor(StreamId stream) throws StoreException {
    return JournalColumns.CURSOR.get(records(), StoreKeys.stream(stream));
  }

  @Override
  public RecoveredSource loadSource(StreamId stream) throws StoreException {
    RecordStore store = records();
    Optional<StoreWrite.Cursor> cursor = readCursor(stream);
    StoreWrite.QuackFrontier frontier = JournalColumns.frontierOf(store, stream);
    return new RecoveredSource(
        cursor.map(StoreWrite.Cursor::cursor),
        cursor.map(StoreWrite.Cursor::lastSequence).orElse(0L),
        JournalColumns.HIGH_WATER.get(store, StoreKeys.stream(stream)),
        frontier.quacked(),
        frontier.acks(),
        outbound(stream, frontier.quacked()));
  }

  @Override
  public RecoveredDestination loadDestination(StreamId stream) throws StoreException {
    RecordStore store = records();
    JournalColumns.Executed executed = JournalColumns.executedOf(store, stream);
    List<BundleHeader> held = new ArrayList<>();
    store.scan(
        JournalColumns.INBOUND,
        StoreKeys.numbered(stream, Math.max(executed.sequence(), executed.dropped()) + 1),
        StoreKeys.streamEnd(stream),
        row -> held.add(JournalColumns.header(store, JournalColumns.INBOUND, row)));
    return new RecoveredDestination(executed.sequence(), executed.count(), held);
  }

  @Override
  public List<EpochStart> loadStakes(StreamId stream) throws StoreException {
    return after(JournalColumns.STAKES, stream, 0).stream().map(StoreWrite.Stakes::start).toList();
  }

  @Override
  public Optional<CertifiedBundle> readInbound(StreamId stream, long sequence)
      throws StoreException {
    return JournalColumns.INBOUND.get(records(), StoreKeys.numbered(stream, sequence));
  }

  @Override
  public Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence)
      throws StoreException {
    byte[] key = StoreKeys.numbered(stream, sequence);
    Optional<StoreWrite.Outbound> bundle = JournalColumns.OUTBOUND.get(records(), key);
    Optional<Certificate> proof = JournalColumns.CERTIFICATE.get(records(), key);
    return bundle.isPresent() && proof.isPresent()
        ? Optional.of(new CertifiedBundle(bundle.get().header(), bundle.get().body(), proof.get()))
        : Optional.empty();
  }

  @Override
  public Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException {
    return JournalColumns.ATTESTED.get(records(), StoreKeys.numbered(stream, sequence));
  }

  /**
   * Returns the header of outbound bundle {@code first} if all bundles from {@code first} to {@code
   * last} are stored, and empty otherwise. Blocks.
   */
  public Optional<BundleHeader> readHeaderIfContiguous(StreamId stream, long first, long last)
      throws StoreException {
    RecordStore store = records();
    long[] next = {first};
    byte[] key = StoreKeys.numbered(stream, first);
    store.scan(
        JournalColumns.OUTBOUND,
        key,
        StoreKeys.numbered(stream, last + 1),
        row -> StoreKeys.numberAtEnd(row.key()) == next[0] && ++next[0] <= last);
    return next[0] <= last
        ? Optional.empty()
        : JournalColumns.OUTBOUND.get(store, key).map(StoreWrite.Outbound::header);
  }

  /**
   * Returns a stream's proofs of equivocation, at most one for each source replica ([CERT-3]).
   * Blocks.
   */
  public List<StoreWrite.Evidence> readEvidence(StreamId stream) throws StoreException {
    return after(JournalColumns.EVIDENCE, stream, -1);
  }

  private List<RecoveredSource.Outbound> outbound(StreamId stream, long quacked)
      throws StoreException {
    Map<Long, Certificate> certificates = new HashMap<>();
    for (Certificate proof : after(JournalColumns.CERTIFICATE, stream, quacked)) {
      certificates.put(proof.attestation().sequence(), proof);
    }
    List<RecoveredSource.Outbound> outbound = new ArrayList<>();
    for (StoreWrite.Outbound bundle : after(JournalColumns.OUTBOUND, stream, quacked)) {
      Optional<Certificate> proof =
          Optional.ofNullable(certificates.get(bundle.header().sequence()));
      outbound.add(new RecoveredSource.Outbound(bundle.header(), bundle.body(), proof));
    }
    return outbound;
  }

  private <V> List<V> after(Column<V> column, StreamId stream, long number) throws StoreException {
    return column.list(
        records(), StoreKeys.numbered(stream, number + 1), StoreKeys.streamEnd(stream));
  }
}
