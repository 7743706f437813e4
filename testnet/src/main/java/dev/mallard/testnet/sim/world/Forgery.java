package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.plan.Altered;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * Forges messages and deliveries for a Byzantine replica. It signs them with that replica's key, or
 * with the keys of colluding or former validators.
 */
final class Forgery {
  private final ChainPair pair;
  private final SimReplica self;
  private final Random random;
  private final AttestationDigest attestations;
  private final AckDigest acks;

  Forgery(ChainPair pair, SimReplica self, Random random) {
    this.pair = pair;
    this.self = self;
    this.random = random;
    StreamId outgoing = self.values().outgoing();
    this.attestations =
        new AttestationDigest(outgoing.destination(), pair.inboxOf(1 - self.side()));
    this.acks = new AckDigest(outgoing.destination());
  }

  /** Returns a validly signed ack for an arbitrary cumulative number. */
  PeerMessage ack(StreamId stream, long cumulative, PhiList phi) {
    Epoch epoch = self.values().topology().localTable().epoch();
    Signature signature = self.key().sign(acks.of(stream, epoch, cumulative));
    return new PeerMessage.AckMessage(
        new SignedAck(stream, epoch, cumulative, signature), phi, randomCrossing(cumulative));
  }

  /**
   * Returns a copy of the quack that claims {@code more} additional bundles but keeps the original
   * signatures, which are then invalid.
   */
  static PeerMessage raised(PeerMessage.QuackMessage message, int more) {
    QuackCertificate proof = message.proof();
    long quacked = proof.quacked() + more;
    Map<ReplicaId, SignedAck> acks = new HashMap<>(proof.acks());
    acks.replaceAll((signer, ack) -> Altered.of(ack, "cumulative", quacked));
    return new PeerMessage.QuackMessage(
        message.epoch(), new QuackCertificate(proof.stream(), quacked, acks));
  }

  /** Returns a validly signed attestation for the same bundle with a random accumulator. */
  PeerMessage conflictingAttestation(Attestation honest) {
    return new PeerMessage.AttestationMessage(signed(Altered.of(honest, "acc", randomHash())));
  }

  /**
   * Returns a message with a genuine certificate from which the last signer is removed, to leave it
   * short of stake.
   */
  static PeerMessage withoutASigner(Certificate whole) {
    BitSet signers = (BitSet) whole.signers().clone();
    signers.clear(signers.length() - 1);
    return new PeerMessage.CertificateMessage(
        new Certificate(
            whole.attestation(), signers, whole.signatures().subList(0, signers.cardinality())));
  }

  /**
   * Returns a signed attestation for a random bundle number, which is almost always far ahead of
   * the stream. A replica that kept all such attestations would exceed its memory bounds.
   */
  PeerMessage attestationFarAhead() {
    long sequence = 1L + random.nextInt(1 << 20);
    Epoch epoch = self.values().topology().localTable().epoch();
    return new PeerMessage.AttestationMessage(
        signed(
            new Attestation(
                self.values().outgoing(), epoch, sequence, sequence, randomHash(), randomHash())));
  }

  private SignedAttestation signed(Attestation attestation) {
    return new SignedAttestation(attestation, self.key().sign(attestations.of(attestation)));
  }

  private Hash32 randomHash() {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    return Hash32.of(bytes);
  }

  /** Returns a corrupted copy of the first bundle message in {@code received}, if there is one. */
  Optional<PeerMessage> corruptedCopy(List<PeerMessage> received) {
    return received.stream()
        .filter(m -> m instanceof PeerMessage.BundleMessage)
        .findFirst()
        .map(this::mutated);
  }

  /**
   * Returns a false report, for use in an ack, that a bundle has just arrived from a random source
   * replica. Source replicas use such reports to identify slow sender-receiver pairs, and wait
   * longer before they resend those pairs' bundles ([LOSS-1]).
   */
  private LastCrossing randomCrossing(long cumulative) {
    StakeTable sources = self.values().topology().remoteTable();
    BridgeAddress sender = sources.keyOf(random.nextInt(sources.size()));
    return new LastCrossing(sender, Math.max(0, cumulative - random.nextInt(4)));
  }

  /**
   * Returns a copy of the message with a random corruption, which the receiver should detect when
   * it checks the signature, certificate or fields. Unsupported message types are returned
   * unchanged.
   */
  PeerMessage mutated(PeerMessage message) {
    return switch (message) {
      case PeerMessage.BundleMessage m -> Altered.of(m, "bundle", mutated(m.bundle()));
      case PeerMessage.AckMessage m -> {
        Epoch epoch = random.nextBoolean() ? m.ack().epoch() : new Epoch(7);
        long cumulative = m.ack().cumulative() + 1 + random.nextInt(20);
        SignedAck statement = Altered.of(m.ack(), Map.of("epoch", epoch, "cumulative", cumulative));
        yield Altered.of(m, "ack", statement);
      }
      case PeerMessage.AttestationMessage m -> {
        Attestation statement = m.signed().attestation();
        long sequence = statement.sequence() + random.nextInt(3);
        long count = statement.count() + random.nextInt(3);
        Attestation other =
            Altered.of(
                statement, Map.of("sequence", sequence, "count", count, "acc", randomHash()));
        yield Altered.of(m, "signed", Altered.of(m.signed(), "attestation", other));
      }
      case PeerMessage.AnnounceMessage m -> Altered.of(m, "stream", m.stream().reverse());
      case PeerMessage.FetchMessage m ->
          new PeerMessage.FetchMessage(m.stream(), -m.from(), random.nextInt());
      default -> message;
    };
  }

  private OfferedBundle mutated(OfferedBundle bundle) {
    BundleHeader header = bundle.header();
    return switch (random.nextInt(4)) {
      case 0 -> with(bundle, "sequence", header.sequence() + 1);
      case 1 -> with(bundle, "stream", header.stream().reverse());
      case 2 -> with(bundle, "epoch", FormerValidators.EPOCH);
      default -> new OfferedBundle(header, corruptedBody(bundle), bundle.proof());
    };
  }

  private static OfferedBundle with(OfferedBundle bundle, String component, Object value) {
    BundleHeader header = Altered.of(bundle.header(), component, value);
    return new OfferedBundle(header, bundle.body(), bundle.proof());
  }

  private static EncodedEntries corruptedBody(OfferedBundle bundle) {
    byte[] bytes = bundle.body().encoded().toArray();
    bytes[bytes.length - 1] ^= 1;
    return new EncodedEntries(Bytes.wrap(bytes));
  }

  /**
   * Returns a forged bundle that only the Byzantine replicas of this replica's chain have signed.
   * Their stake is at most {@code r}, which is too little for a certificate. The forgery is an
   * altered copy of a random finalized bundle, with a consistent accumulator, relabelled with the
   * first epoch. The result is empty if there is no such bundle yet, or the chosen one is from the
   * first epoch.
   */
  Optional<PeerMessage> shortCertificate() {
    return forgedBundle(Epoch.FIRST, this::certifyByColluders);
  }

  /**
   * Returns a forged bundle, certified by all validators of an ended or invented epoch. It is an
   * altered copy of a random finalized bundle, with a consistent accumulator. The result is empty
   * if there is no such bundle yet, or the chosen one is from the signers' epoch.
   */
  Optional<PeerMessage> ofAnotherEpoch() {
    FormerValidators former = former(self.side());
    return forgedBundle(
        former.table().epoch(), header -> former.certify(Attestations.of(header), attestations));
  }

  /**
   * Returns validators that cannot be slashed: either invented ones, or those of an epoch of chain
   * {@code side} that the other chain knows to have ended ([EPOCH-5]).
   */
  private FormerValidators former(int side) {
    int endedEpochs = pair.endedEpochCount(side);
    return endedEpochs == 0 || random.nextBoolean()
        ? FormerValidators.of(pair.plan().table(side))
        : FormerValidators.ended(pair.plan().tables(side).get(endedEpochs - 1));
  }

  private Optional<PeerMessage> forgedBundle(
      Epoch epoch, Function<BundleHeader, Certificate> certify) {
    long count = pair.bundles(self.side()).count();
    if (count == 0) {
      return Optional.empty();
    }
    BuiltBundle real = pair.bundles(self.side()).bundle(1 + random.nextLong(count));
    if (real == null || real.header().epoch().equals(epoch)) {
      return Optional.empty(); // The forged epoch must differ from the real bundle's.
    }
    List<OutboxEntry> entries = withRaisedGasLimit(real.entries());
    Hash32 acc = accAfter(real.header().stream(), real.header().accBefore(), entries);
    BundleHeader header = Altered.of(real.header(), Map.of("epoch", epoch, "accAfter", acc));
    return Optional.of(
        new PeerMessage.BundleMessage(
            new OfferedBundle(header, EntriesCodec.encode(entries), certify.apply(header)),
            header.sequence(),
            0));
  }

  /** Returns a copy of the entries in which the first entry's gas limit is raised by one. */
  private static List<OutboxEntry> withRaisedGasLimit(List<OutboxEntry> sent) {
    List<OutboxEntry> entries = new ArrayList<>(sent);
    entries.set(0, Altered.of(sent.getFirst(), "gasLimit", sent.getFirst().gasLimit() + 1));
    return entries;
  }

  private static Hash32 accAfter(StreamId stream, Hash32 before, List<OutboxEntry> entries) {
    return new KeccakAccumulator().chain(stream, before, entries).getLast();
  }

  private Certificate certifyByColluders(BundleHeader header) {
    Attestation attestation = Attestations.of(header);
    Hash32 digest = attestations.of(attestation);
    BitSet signers = new BitSet();
    List<Signature> signatures = new ArrayList<>();
    pair.plan()
        .nodesOf(self.side())
        .filter(pair.plan().byzantine()::containsKey)
        .forEach(node -> {
          signers.set(pair.plan().indexOf(node));
          signatures.add(pair.replica(node).key().sign(digest));
        });
    return new Certificate(attestation, signers, signatures);
  }

  /**
   * Returns the delivery with an altered entry, certified by invented validators or by the source's
   * validators of an ended epoch. A delivery that does not start at the next entry that the Inbox
   * expects is returned unchanged.
   */
  Delivery ofAnotherEpoch(Delivery delivery) {
    InboxState inbox = pair.contracts(self.side()).inboxLatest();
    if (inbox.count() != delivery.firstIndex() - 1) {
      return delivery; // The forgery needs the accumulator before the first entry.
    }
    List<OutboxEntry> entries = withRaisedGasLimit(delivery.entries());
    Hash32 acc = accAfter(delivery.stream(), inbox.acc(), entries);
    FormerValidators former = former(1 - self.side());
    Epoch epoch = former.table().epoch();
    Attestation attestation =
        new Attestation(
            delivery.stream(),
            epoch,
            delivery.sequence(),
            delivery.lastIndex(),
            acc,
            delivery.header());
    AttestationDigest digests =
        new AttestationDigest(delivery.stream().destination(), pair.inboxOf(self.side()));
    Certificate made = former.certify(attestation, digests);
    Bytes signers = Bytes.wrap(made.signers().toByteArray());
    Bytes signatures =
        Bytes.concatenate(made.signatures().stream().map(Signature::compact).toList());
    return Altered.of(
        delivery,
        Map.of("entries", entries, "epoch", epoch, "signers", signers, "signatures", signatures));
  }

  /** Returns the delivery with a sequence number that its certificate does not cover. */
  Delivery wronglyCertified(Delivery delivery) {
    return Altered.of(delivery, "sequence", delivery.sequence() + 1);
  }
}
