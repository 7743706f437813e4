package dev.mallard.store.journal;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.Column;
import dev.mallard.store.kv.RecordStore;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the journal's records, in the node and over any {@link RecordStore}. Scans begin behind the
 * frontiers, so their cost follows what is pending, which the windows bound, and not history
 * ([CATCH-1]).
 */
public final class StoreRecovery {
  private final RecordStore store;

  /** Over a store that others may write to meanwhile. */
  public StoreRecovery(RecordStore store) {
    this.store = store;
  }

  /** See {@link Journal#loadSource}. */
  public RecoveredSource source(StreamId stream) throws StoreException {
    Optional<StoreWrite.Cursor> cursor = JournalColumns.CURSOR.get(store, StoreKeys.stream(stream));
    StoreWrite.QuackFrontier frontier = frontier(stream);
    return new RecoveredSource(
        cursor.map(StoreWrite.Cursor::cursor),
        cursor.map(StoreWrite.Cursor::lastSequence).orElse(0L),
        JournalColumns.HIGH_WATER.get(store, StoreKeys.stream(stream)),
        frontier.quacked(),
        frontier.acks(),
        outbound(stream, frontier.quacked()));
  }

  /** See {@link Journal#loadDestination}. */
  public RecoveredDestination destination(StreamId stream) throws StoreException {
    JournalColumns.Executed executed = executed(stream);
    List<BundleHeader> held = new ArrayList<>();
    store.scan(
        JournalColumns.INBOUND,
        StoreKeys.numbered(stream, Math.max(executed.sequence(), executed.dropped()) + 1),
        StoreKeys.streamEnd(stream),
        row -> held.add(JournalColumns.header(store, JournalColumns.INBOUND, row)));
    return new RecoveredDestination(executed.sequence(), executed.count(), held);
  }

  /** See {@link Journal#readInbound}. */
  public Optional<CertifiedBundle> inbound(StreamId stream, long sequence) throws StoreException {
    return JournalColumns.INBOUND.get(store, StoreKeys.numbered(stream, sequence));
  }

  /** See {@link Journal#readOutbound}. */
  public Optional<CertifiedBundle> own(StreamId stream, long sequence) throws StoreException {
    byte[] key = StoreKeys.numbered(stream, sequence);
    Optional<StoreWrite.Outbound> own = JournalColumns.OUTBOUND.get(store, key);
    Optional<Certificate> proof = JournalColumns.CERTIFICATE.get(store, key);
    return own.isPresent() && proof.isPresent()
        ? Optional.of(new CertifiedBundle(own.get().header(), own.get().body(), proof.get()))
        : Optional.empty();
  }

  /** The header of own bundle {@code first}, if all up to {@code last} are stored. */
  public Optional<BundleHeader> unbroken(StreamId stream, long first, long last)
      throws StoreException {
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

  /** What was signed for an own bundle, if it is remembered. */
  public Optional<Attestation> attested(StreamId stream, long sequence) throws StoreException {
    return JournalColumns.ATTESTED.get(store, StoreKeys.numbered(stream, sequence));
  }

  /** Proofs of equivocation, at most one for each source replica ([CERT-3]). */
  public List<StoreWrite.Evidence> evidence(StreamId stream) throws StoreException {
    return after(JournalColumns.EVIDENCE, stream, -1);
  }

  /** See {@link Journal#loadStakes}. */
  public List<EpochStart> stakes(StreamId stream) throws StoreException {
    return after(JournalColumns.STAKES, stream, 0).stream().map(StoreWrite.Stakes::start).toList();
  }

  StreamWatermarks marks(StreamId stream) throws StoreException {
    JournalColumns.Executed executed = executed(stream);
    return new StreamWatermarks(
        frontier(stream).quacked(),
        JournalColumns.HIGH_WATER.get(store, StoreKeys.stream(stream)),
        executed.sequence(),
        executed.count(),
        executed.dropped());
  }

  private StoreWrite.QuackFrontier frontier(StreamId stream) throws StoreException {
    return JournalColumns.FRONTIER
        .get(store, StoreKeys.stream(stream))
        .orElse(new StoreWrite.QuackFrontier(stream, 0, Map.of()));
  }

  private JournalColumns.Executed executed(StreamId stream) throws StoreException {
    return JournalColumns.EXECUTED
        .get(store, StoreKeys.stream(stream))
        .orElse(new JournalColumns.Executed(stream, 0, 0, 0));
  }

  private List<RecoveredSource.Outbound> outbound(StreamId stream, long quacked)
      throws StoreException {
    Map<Long, Certificate> certificates = new HashMap<>();
    for (Certificate proof : after(JournalColumns.CERTIFICATE, stream, quacked)) {
      certificates.put(proof.attestation().sequence(), proof);
    }
    List<RecoveredSource.Outbound> outbound = new ArrayList<>();
    for (StoreWrite.Outbound own : after(JournalColumns.OUTBOUND, stream, quacked)) {
      Optional<Certificate> proof = Optional.ofNullable(certificates.get(own.header().sequence()));
      outbound.add(new RecoveredSource.Outbound(own.header(), own.body(), proof));
    }
    return outbound;
  }

  private <V> List<V> after(Column<V> column, StreamId stream, long number) throws StoreException {
    return column.list(store, StoreKeys.numbered(stream, number + 1), StoreKeys.streamEnd(stream));
  }
}
