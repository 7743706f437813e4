package dev.mallard.picsou.internal.journal;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.kv.Column;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.Family.Size;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Declares the journal's column families, with the key and the encoding of each record. Numbers are
 * stored big-endian. The encoding is independent of the wire format.
 */
public final class JournalColumns {
  /**
   * The format version of the journal, and of all its records except those of {@link #EVIDENCE} and
   * {@link FinalizedState}.
   */
  public static final int VERSION = 2;

  private static final int EVIDENCE_VERSION = 3;

  /** The combined size of a record's version byte and its bundle header. */
  private static final int HEADER_BYTES = 1 + 4 * Long.BYTES + 3 * Hash32.HASH_BYTES;

  /**
   * The format version, the store's identity and the {@link FinalizedState} records, keyed by name.
   */
  public static final Family META = new Family("meta", Size.SMALL);

  /** The position up to which each stream's Outbox has been read. */
  public static final Column<StoreWrite.Cursor> CURSOR =
      new Column<>(
          "cursor",
          Size.SMALL,
          VERSION,
          read -> StoreKeys.stream(read.stream()),
          (out, read) -> {
            OutboxCursor cursor = read.cursor();
            out.u64(cursor.block().number()).hash(cursor.block().hash());
            out.u64(cursor.count()).hash(cursor.acc()).u64(read.lastSequence());
          },
          (key, in) ->
              new StoreWrite.Cursor(
                  StoreKeys.streamOf(key),
                  new OutboxCursor(new BlockRef(in.u64(), in.hash()), in.u64(), in.hash()),
                  in.u64()));

  /** The bundles that this replica has built, keyed by stream and bundle number. */
  public static final Column<StoreWrite.Outbound> OUTBOUND =
      new Column<>(
          "outbound",
          Size.LARGE,
          VERSION,
          own -> StoreKeys.numbered(own.stream(), own.header().sequence()),
          (out, own) -> putHeader(out, own.header()).blob(own.body().encoded()),
          (key, in) -> new StoreWrite.Outbound(header(key, in), new EncodedEntries(in.blob())));

  /** The certificates of outbound bundles, keyed by stream and bundle number. */
  public static final Column<Certificate> CERTIFICATE =
      new Column<>(
          "certificate",
          Size.LARGE,
          VERSION,
          proof -> keyOf(proof.attestation()),
          JournalColumns::putCertificate,
          (key, in) -> certificate(StoreKeys.streamOf(key), in));

  /** The attestations that this replica signed for the newest outbound bundles ([CERT-1]). */
  public static final Column<Attestation> ATTESTED =
      attestations("attested", JournalColumns::keyOf);

  /** The highest attestation that this replica has signed for each stream ([CERT-1]). */
  public static final Column<Attestation> HIGH_WATER =
      attestations("highwater", signed -> StoreKeys.stream(signed.stream()));

  /**
   * Each stream's quack frontier (the last bundle quacked without a gap), with the acks that prove
   * it ([QUACK-2]). A rewind stores a frontier without acks.
   */
  public static final Column<StoreWrite.QuackFrontier> FRONTIER =
      new Column<>(
          "frontier",
          Size.SMALL,
          VERSION,
          frontier -> StoreKeys.stream(frontier.stream()),
          JournalColumns::putFrontier,
          (key, in) -> frontier(StoreKeys.streamOf(key), in));

  /** The certified bundles received from remote chains, keyed by stream and bundle number. */
  public static final Column<CertifiedBundle> INBOUND =
      new Column<>(
          "inbound",
          Size.LARGE,
          VERSION,
          bundle -> StoreKeys.numbered(bundle.header().stream(), bundle.sequence()),
          (out, bundle) -> {
            putCertificate(putHeader(out, bundle.header()), bundle.proof());
            out.blob(bundle.body().encoded());
          },
          (key, in) -> {
            BundleHeader header = header(key, in);
            Certificate certificate = certificate(header.stream(), in);
            return new CertifiedBundle(header, new EncodedEntries(in.blob()), certificate);
          });

  /**
   * For each incoming stream, how far the local Inbox has executed it, and the last bundle that was
   * pruned from the store.
   */
  public static final Column<Executed> EXECUTED =
      new Column<>(
          "executed",
          Size.SMALL,
          VERSION,
          done -> StoreKeys.stream(done.stream()),
          (out, done) -> out.u64(done.sequence()).u64(done.count()).u64(done.dropped()),
          (key, in) -> new Executed(StoreKeys.streamOf(key), in.u64(), in.u64(), in.u64()));

  /** Proofs of equivocation, keyed by stream and replica ([CERT-3]). */
  public static final Column<StoreWrite.Evidence> EVIDENCE =
      new Column<>(
          "evidence",
          Size.SMALL,
          EVIDENCE_VERSION,
          proof -> StoreKeys.ofReplica(proof.stream(), proof.replica().key()),
          JournalColumns::putEvidence,
          (key, in) -> evidence(StoreKeys.streamOf(key), in));

  /**
   * Validator sets, each with the first bundle that it certifies, keyed by stream and epoch
   * ([EPOCH-1]).
   */
  public static final Column<StoreWrite.Stakes> STAKES =
      new Column<>(
          "stakes",
          Size.SMALL,
          VERSION,
          set -> StoreKeys.numbered(set.stream(), set.start().table().epoch().number()),
          (out, set) -> StakesCodec.putTable(out.u64(set.start().bundle()), set.start().table()),
          (key, in) -> {
            StreamId stream = StoreKeys.streamOf(key);
            Epoch epoch = new Epoch(StoreKeys.numberAtEnd(key));
            long bundle = in.u64();
            StakeTable table = StakesCodec.table(stream.source(), epoch, in);
            return new StoreWrite.Stakes(stream, new EpochStart(table, bundle));
          });

  /**
   * How far an incoming stream has been executed and pruned.
   *
   * @param sequence the last bundle that the local Inbox has executed
   * @param count the number of entries up to and including that bundle
   * @param dropped the last bundle that was pruned from the store
   */
  public record Executed(StreamId stream, long sequence, long count, long dropped) {}

  /** The column families of a database that holds only a journal. */
  public static final List<Family> FAMILIES =
      List.of(
          Family.DEFAULT,
          META,
          CURSOR,
          OUTBOUND,
          CERTIFICATE,
          ATTESTED,
          HIGH_WATER,
          FRONTIER,
          INBOUND,
          EXECUTED,
          EVIDENCE,
          STAKES);

  private JournalColumns() {}

  /**
   * Returns a stream's last bundle quacked without a gap, with its acks; bundle 0 if none is
   * stored.
   */
  static StoreWrite.QuackFrontier frontierOf(RecordStore store, StreamId stream)
      throws StoreException {
    return FRONTIER
        .get(store, StoreKeys.stream(stream))
        .orElse(new StoreWrite.QuackFrontier(stream, 0, Map.of()));
  }

  /** Returns a stream's execution progress, which is all zeros if none is stored. */
  static Executed executedOf(RecordStore store, StreamId stream) throws StoreException {
    return EXECUTED.get(store, StoreKeys.stream(stream)).orElse(new Executed(stream, 0, 0, 0));
  }

  /**
   * Decodes the bundle header of a row of {@link #INBOUND} or {@link #OUTBOUND}, without copying
   * the body.
   */
  static BundleHeader header(RecordStore store, Family family, RecordStore.Row row)
      throws StoreException {
    byte[] key = row.key();
    byte[] head = new byte[HEADER_BYTES];
    int length = Math.min(row.head(head), head.length);
    return decodeHeader(key, store.reader(family, key, Arrays.copyOf(head, length)));
  }

  /** Decodes the bundle header at the start of an inbound or outbound bundle record. */
  public static BundleHeader decodeHeader(byte[] key, RecordReader in) throws StoreException {
    return in.decodePrefix(VERSION, fields -> header(key, fields));
  }

  private static Column<Attestation> attestations(
      String title, Function<Attestation, byte[]> keys) {
    return new Column<>(
        title,
        Size.SMALL,
        VERSION,
        keys,
        JournalColumns::putAttestation,
        (key, in) -> attestation(StoreKeys.streamOf(key), in));
  }

  private static byte[] keyOf(Attestation attestation) {
    return StoreKeys.numbered(attestation.stream(), attestation.sequence());
  }

  private static void putFrontier(RecordWriter out, StoreWrite.QuackFrontier frontier) {
    out.u64(frontier.quacked()).u16(frontier.acks().size());
    for (Map.Entry<ReplicaId, SignedAck> signed : frontier.acks().entrySet()) {
      SignedAck ack = signed.getValue();
      out.address(signed.getKey().key());
      out.u64(ack.epoch().number()).u64(ack.cumulative()).raw(ack.signature().compact());
    }
  }

  private static StoreWrite.QuackFrontier frontier(StreamId stream, RecordReader in)
      throws StoreException {
    long quacked = in.u64();
    Map<ReplicaId, SignedAck> acks = new HashMap<>();
    for (int left = in.u16(); left > 0; left--) {
      ReplicaId replica = new ReplicaId(stream.destination(), in.address());
      acks.put(replica, new SignedAck(stream, new Epoch(in.u64()), in.u64(), signature(in)));
    }
    return new StoreWrite.QuackFrontier(stream, quacked, acks);
  }

  private static void putEvidence(RecordWriter out, StoreWrite.Evidence evidence) {
    out.address(evidence.replica().key()).u8(evidence.isSettled() ? 1 : 0);
    for (SignedAttestation signed : List.of(evidence.one(), evidence.other())) {
      putAttestation(out, signed.attestation());
      out.raw(signed.signature().compact());
    }
  }

  private static StoreWrite.Evidence evidence(StreamId stream, RecordReader in)
      throws StoreException {
    ReplicaId replica = new ReplicaId(stream.source(), in.address());
    boolean isSettled = in.u8() == 1;
    return new StoreWrite.Evidence(
        stream, replica, signedAttestation(stream, in), signedAttestation(stream, in), isSettled);
  }

  private static RecordWriter putHeader(RecordWriter out, BundleHeader header) {
    return out.u64(header.epoch().number())
        .u64(header.blockNumber())
        .hash(header.blockHash())
        .u64(header.firstIndex())
        .u64(header.lastIndex())
        .hash(header.accBefore())
        .hash(header.accAfter());
  }

  private static BundleHeader header(byte[] key, RecordReader in) throws StoreException {
    return new BundleHeader(
        StoreKeys.streamOf(key),
        StoreKeys.numberAtEnd(key),
        new Epoch(in.u64()),
        in.u64(),
        in.hash(),
        in.u64(),
        in.u64(),
        in.hash(),
        in.hash());
  }

  private static void putAttestation(RecordWriter out, Attestation attestation) {
    out.u64(attestation.epoch().number())
        .u64(attestation.sequence())
        .u64(attestation.count())
        .hash(attestation.acc())
        .hash(attestation.header());
  }

  private static Attestation attestation(StreamId stream, RecordReader in) throws StoreException {
    return new Attestation(stream, new Epoch(in.u64()), in.u64(), in.u64(), in.hash(), in.hash());
  }

  /** Reads an attestation and its signature. */
  public static SignedAttestation signedAttestation(StreamId stream, RecordReader in)
      throws StoreException {
    return new SignedAttestation(attestation(stream, in), signature(in));
  }

  private static void putCertificate(RecordWriter out, Certificate certificate) {
    putAttestation(out, certificate.attestation());
    byte[] signers = certificate.signers().toByteArray();
    out.u16(signers.length).raw(signers);
    certificate.signatures().forEach(signature -> out.raw(signature.compact()));
  }

  private static Certificate certificate(StreamId stream, RecordReader in) throws StoreException {
    Attestation attestation = attestation(stream, in);
    BitSet signers = BitSet.valueOf(in.raw(in.u16()).toArrayUnsafe());
    if (signers.length() > StakeTable.VALIDATORS_MAX) {
      throw new IllegalArgumentException("a certificate names signer " + (signers.length() - 1));
    }
    List<Signature> signatures = new ArrayList<>(signers.cardinality());
    for (int left = signers.cardinality(); left > 0; left--) {
      signatures.add(signature(in));
    }
    return new Certificate(attestation, signers, signatures);
  }

  /**
   * Reads a signature as a copy, because a view would keep the whole record, including the bundle
   * body, in memory.
   */
  public static Signature signature(RecordReader in) throws StoreException {
    return new Signature(in.raw(Signature.BYTES).copy());
  }
}
