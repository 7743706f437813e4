package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.attestation;
import static dev.mallard.picsou.internal.journal.StoreFixtures.await;
import static dev.mallard.picsou.internal.journal.StoreFixtures.body;
import static dev.mallard.picsou.internal.journal.StoreFixtures.certificate;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static dev.mallard.picsou.internal.journal.StoreFixtures.identity;
import static dev.mallard.picsou.internal.journal.StoreFixtures.inbound;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;

/**
 * Defines the sample records for the tests that open stores written by earlier releases. Running
 * this class with a release's classes on the class path writes a sample store in that release's
 * format.
 */
public final class StoreSample {
  static final BridgeAddress INBOX = address(11);

  private StoreSample() {}

  /**
   * Writes a sample store to the folder {@code args[0]}, and the listing that {@link #messages}
   * returns for it to the file {@code args[1]}.
   */
  public static void main(String[] args) throws Exception {
    write(Path.of(args[0]));
    // The sample must have records both in table files and in the write-ahead log. Reopening
    // flushes the existing records to table files, and the commit below stays in the log.
    try (BridgeStore store = open(Path.of(args[0]))) {
      await(store.commit(StoreFixtures.built(5)));
      Files.write(Path.of(args[1]), messages(store));
    }
  }

  private static BridgeStore open(Path folder) throws StoreException {
    return BridgeStore.open(
        folder,
        identity(),
        StoreLimits.defaults(),
        UnaryOperator.identity(),
        Map.of(OUT.source(), address(1)),
        Map.of());
  }

  private static void write(Path folder) throws Exception {
    try (BridgeStore store = open(folder)) {
      for (long sequence = 1; sequence <= 4; sequence++) {
        await(store.commit(StoreFixtures.built(sequence)));
        await(
            store.commit(
                List.of(
                    new StoreWrite.OutboundCertified(certificate(OUT, sequence)),
                    new StoreWrite.Inbound(inbound(sequence)))));
      }
      await(
          store.commit(
              List.of(
                  new StoreWrite.QuackFrontier(OUT, 2, acks()),
                  new StoreWrite.InboundExecuted(IN, 2, 6),
                  new StoreWrite.InboundDropped(IN, 1),
                  evidence(),
                  new StoreWrite.Stakes(OUT, new EpochStart(table(), 1)))));
      index(store.messages());
      indexDetails(store.messages());
    }
  }

  private static BridgeKey key(int seed) {
    return BridgeKey.of(SignatureSchemes.fastest(), hash(seed).toBytes());
  }

  /**
   * Returns a map with a single ack, because the order of several acks in a record is unspecified.
   */
  public static Map<ReplicaId, SignedAck> acks() {
    Hash32 digest = new AckDigest(OUT.source()).of(OUT, Epoch.FIRST, 2);
    return Map.of(
        new ReplicaId(OUT.destination(), key(3).address()),
        new SignedAck(OUT, Epoch.FIRST, 2, key(3).sign(digest)));
  }

  public static StoreWrite.Evidence evidence() {
    return new StoreWrite.Evidence(
        OUT,
        new ReplicaId(OUT.source(), key(1).address()),
        signed(attestation(OUT, 3)),
        signed(conflicting(3)));
  }

  static Attestation conflicting(long sequence) {
    return new Attestation(
        OUT, Epoch.FIRST, sequence, sequence * StoreFixtures.ENTRIES, hash(90), hash(91));
  }

  private static SignedAttestation signed(Attestation attestation) {
    return new SignedAttestation(
        attestation, key(1).sign(new AttestationDigest(OUT.destination(), INBOX).of(attestation)));
  }

  public static StakeTable table() {
    return new StakeTable(
        OUT.source(),
        Epoch.FIRST,
        List.of(
            new Validator(0, address(7), stake(700)),
            new Validator(1, key(1).address(), stake(30))),
        new FaultModel(stake(200), stake(100)));
  }

  private static Stake stake(long units) {
    return new Stake(BigInteger.valueOf(units));
  }

  private static void index(MessageIndex index) {
    List<OutboxEntry> entries = List.of(entry(1), entry(2), entry(3));
    index.onEntries(OUT, 7, Epoch.FIRST.number(), entries, List.of(hash(21), hash(21), hash(22)));
    index.onEntries(IN, 8, Epoch.FIRST.number(), entries, List.of());
    index.onStage(OUT, 1, 3, MessageStage.SENT, 1_000);
    index.onStage(OUT, 1, 3, MessageStage.FINALIZED, 2_000);
    index.onStage(OUT, 1, 3, MessageStage.CERTIFIED, 3_000);
    index.onStage(IN, 1, 3, MessageStage.CROSSED, 4_000);
    index.onStage(IN, 1, 3, MessageStage.HELD, 5_000);
    index.onStage(OUT, 1, 2, MessageStage.QUACKED, 6_000);
    index.onOutcomes(
        IN, 1, List.of(Outcome.EXECUTED, Outcome.FAILED), MessageStage.EXECUTED, hash(23), 7_000);
    index.onOutcomes(OUT, 1, List.of(Outcome.EXPIRED), MessageStage.RECEIPT, hash(24), 8_000);
  }

  private static void indexDetails(MessageIndex index) {
    index.onFailure(IN, 2, Bytes.of(9, 8));
    index.onRetried(IN, 2, hash(25), 9_000, true);
    index.onFinal(IN, 1, List.of(Outcome.EXECUTED), MessageStage.EXECUTED, hash(23), 7_500);
    index.onFinal(OUT, 1, List.of(Outcome.EXPIRED), MessageStage.RECEIPT, hash(24), 8_500);
    index.onDelay(OUT, 1, new TransferDelay(4, TransferDelay.State.LIMIT, 9_500), false);
    index.onDelay(OUT, 1, new TransferDelay(4, TransferDelay.State.PAUSE, 9_600), true);
    index.onAnswer(OUT, 1, 3);
  }

  private static OutboxEntry entry(int index) {
    return new OutboxEntry(
        index,
        account(index),
        account(40 + index),
        50_000,
        index % 2,
        600L + index,
        BigInteger.TEN,
        body(index, 100).encoded());
  }

  private static Bytes account(int seed) {
    return Bytes.wrap(address(seed).toBytes());
  }

  /**
   * Returns one line for each indexed message, followed by the results of searches by transaction
   * and by sender.
   */
  static List<String> messages(BridgeStore store) throws StoreException {
    List<String> lines = new ArrayList<>();
    for (MessageRecord m : search(store, Optional.empty(), Optional.empty())) {
      lines.add(
          List.of(
                  m.id(),
                  m.sequence(),
                  m.sender(),
                  m.recipient(),
                  m.flags(),
                  m.deadlineSeconds(),
                  m.payloadBytes(),
                  m.sourceTransaction(),
                  m.status().deliveryTransaction(),
                  m.status().receiptTransaction(),
                  m.status().outcome(),
                  new TreeMap<>(m.status().observed()))
              .toString());
    }
    for (int seed = 1; seed <= 4; seed++) {
      lines.add(
          "transaction " + ids(search(store, Optional.of(hash(20L + seed)), Optional.empty())));
      lines.add("sender " + ids(search(store, Optional.empty(), Optional.of(account(seed)))));
    }
    return lines;
  }

  private static String ids(List<MessageRecord> messages) {
    return messages.stream().map(MessageRecord::id).toList().toString();
  }

  private static List<MessageRecord> search(
      BridgeStore store, Optional<Hash32> transaction, Optional<Bytes> sender)
      throws StoreException {
    return store
        .messages()
        .search(
            new MessageQuery(
                Optional.empty(), transaction, sender, Optional.empty(), Optional.empty(), 100))
        .messages();
  }
}
