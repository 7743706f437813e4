package dev.mallard.node.store;

import dev.mallard.node.store.index.IndexColumns;
import dev.mallard.node.store.index.JournalOneMessage;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.journal.StakesCodec;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.Column;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts a store's records from journal format version 1 to version 2. Version 1 names the
 * signers of acks and evidence by their position in a validator set that nodes did not store, so
 * their keys are recovered from the signatures.
 */
final class JournalOne {
  static final int VERSION = 1;
  static final List<Family> FAMILIES =
      BridgeStore.FAMILIES.stream().filter(family -> family != IndexColumns.STAGE).toList();

  private static final byte NEXT_VERSION = 2;
  private static final int RECORD_BYTES_MAX = 1 << 20;

  private final StoreDatabase original;
  private final StoreIdentity owner;
  private final Map<RsmId, BridgeAddress> inboxes;
  private final SignatureScheme scheme = SignatureSchemes.fastest();
  private final RecordWriter out = new RecordWriter(RECORD_BYTES_MAX);

  /**
   * Creates a converter; {@code inboxes} maps each remote chain to its Inbox address, which is part
   * of each attestation's signed digest.
   */
  JournalOne(StoreDatabase original, StoreIdentity owner, Map<RsmId, BridgeAddress> inboxes) {
    this.original = original;
    this.owner = owner;
    this.inboxes = Map.copyOf(inboxes);
  }

  /**
   * Adds the converted form of one row to a batch. Rows of the transaction index are skipped,
   * because converting the messages recreates them.
   */
  void convert(Family family, byte[] key, byte[] record, RecordBatch batch) throws StoreException {
    RecordReader in = original.reader(family, key, record);
    if (family == JournalColumns.FRONTIER) {
      JournalColumns.FRONTIER.put(
          batch, out, in.decodeAll(VERSION, r -> frontier(StoreKeys.streamOf(key), r)));
    } else if (family == JournalColumns.EVIDENCE) {
      JournalColumns.EVIDENCE.put(
          batch, out, in.decodeAll(VERSION, r -> evidence(StoreKeys.streamOf(key), r)));
    } else if (family == JournalColumns.STAKES) {
      convertStakes(ByteBuffer.wrap(key), in, batch);
    } else if (family == IndexColumns.MESSAGE) {
      in.decodeAll(VERSION, r -> JournalOneMessage.read(key, r)).write(out, batch);
    } else if (family instanceof Column<?>
        || (family == JournalColumns.META && Arrays.equals(key, JournalFolder.IDENTITY_KEY))) {
      batch.put(family, key, renumbered(record, in));
    } else if (family != IndexColumns.TRANSACTION) {
      batch.put(family, key, record);
    }
  }

  /**
   * Returns a record with its version raised, for records whose layout is the same in both journal
   * versions.
   */
  private static byte[] renumbered(byte[] record, RecordReader in) throws StoreException {
    byte[] next = in.decodePrefix(VERSION, r -> record.clone());
    next[0] = NEXT_VERSION;
    return next;
  }

  private StoreWrite.QuackFrontier frontier(StreamId stream, RecordReader in)
      throws StoreException {
    long quacked = in.u64();
    AckDigest digests = new AckDigest(stream.source());
    Map<ReplicaId, SignedAck> acks = new HashMap<>();
    for (int left = in.u16(); left > 0; left--) {
      int position = in.u16();
      SignedAck ack =
          new SignedAck(stream, new Epoch(in.u64()), in.u64(), JournalColumns.signature(in));
      BridgeAddress signer =
          scheme
              .recover(digests.of(stream, ack.epoch(), ack.cumulative()), ack.signature())
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "the ack of validator " + position + " has an invalid signature"));
      acks.put(new ReplicaId(stream.destination(), signer), ack);
    }
    return new StoreWrite.QuackFrontier(stream, quacked, acks);
  }

  /**
   * Reads evidence of equivocation, and recovers the signer from its two signatures. If the
   * configured Inbox is not the one for which they were signed, they recover to different keys, and
   * the migration is refused.
   */
  private StoreWrite.Evidence evidence(StreamId stream, RecordReader in) throws StoreException {
    SignedAttestation one = JournalColumns.signedAttestation(stream, in);
    SignedAttestation other = JournalColumns.signedAttestation(stream, in);
    Optional<BridgeAddress> signer = signer(one);
    if (signer.isEmpty() || !signer.equals(signer(other))) {
      throw new StoreException(
          "store "
              + original.name()
              + " cannot be migrated: its evidence for stream "
              + stream
              + " was signed for another Inbox. Set remote.inbox of chain "
              + stream.destination()
              + " to the address that this store was used with; its records were not changed");
    }
    return new StoreWrite.Evidence(
        stream, new ReplicaId(stream.source(), signer.get()), one, other);
  }

  private Optional<BridgeAddress> signer(SignedAttestation signed) {
    RsmId destination = signed.attestation().stream().destination();
    return Optional.ofNullable(inboxes.get(destination))
        .map(inbox -> new AttestationDigest(destination, inbox).of(signed.attestation()))
        .flatMap(digest -> scheme.recover(digest, signed.signature()));
  }

  /**
   * Converts a validator set. In journal version 1 a chain had a single validator set, which
   * certified its streams from the first bundle.
   */
  private void convertStakes(ByteBuffer key, RecordReader in, RecordBatch batch)
      throws StoreException {
    StakeTable table =
        in.decodeAll(
            VERSION, r -> StakesCodec.table(new RsmId(key.getLong()), new Epoch(key.getLong()), r));
    for (StreamId stream : owner.streams()) {
      if (stream.source().equals(table.rsm())) {
        JournalColumns.STAKES.put(
            batch, out, new StoreWrite.Stakes(stream, new EpochStart(table, 1)));
      }
    }
  }
}
