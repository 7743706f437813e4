package dev.mallard.picsou.internal.wire;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.tuweni.bytes.Bytes;

/** Generates random, well-formed peer messages. The same seed gives the same messages. */
public final class PeerMessages {
  private static final int KINDS = 16;

  private final Random random;
  private final int signersMax;
  private final Optional<StreamId> onlyStream;

  public PeerMessages(long seed) {
    this(seed, StakeTable.VALIDATORS_MAX);
  }

  /** Creates a generator whose certificates have only signer indexes below {@code signersMax}. */
  public PeerMessages(long seed, int signersMax) {
    this(seed, signersMax, Optional.empty());
  }

  /**
   * Creates a generator whose certificates have only signer indexes below {@code signersMax}, and
   * which uses {@code onlyStream}, if present, wherever a message names a stream.
   */
  public PeerMessages(long seed, int signersMax, Optional<StreamId> onlyStream) {
    this.random = new Random(seed);
    this.signersMax = signersMax;
    this.onlyStream = onlyStream;
  }

  /**
   * Returns one message of each kind, except for {@code ConflictMessage}, {@code VersionOffer} and
   * {@code ForeignHello}.
   */
  public List<PeerMessage> oneOfEach() {
    List<PeerMessage> all = new ArrayList<>();
    for (int kind = 0; kind < KINDS; kind++) {
      all.add(ofKind(kind));
    }
    return all;
  }

  public PeerMessage any() {
    return ofKind(random.nextInt(KINDS));
  }

  public List<PeerMessage> some(int countMax) {
    List<PeerMessage> messages = new ArrayList<>();
    int count = 1 + random.nextInt(countMax);
    for (int i = 0; i < count; i++) {
      messages.add(any());
    }
    return messages;
  }

  /** Returns a bundle message with the given sequence number and body size. */
  public PeerMessage.BundleMessage bundle(long sequence, int entriesBytes) {
    BundleHeader header =
        new BundleHeader(
            stream(), sequence, epoch(), number(0), hash(), sequence, sequence, hash(), hash());
    return new PeerMessage.BundleMessage(
        new OfferedBundle(header, new EncodedEntries(bytes(entriesBytes)), certificate()),
        number(0),
        number(0));
  }

  /** Returns a random message that relays one attestation, or two that contradict each other. */
  public PeerMessage.ConflictMessage conflict() {
    Attestation one = attestation();
    Attestation other =
        new Attestation(one.stream(), one.epoch(), one.sequence(), one.count(), hash(), hash());
    List<SignedAttestation> both =
        List.of(new SignedAttestation(one, signature()), new SignedAttestation(other, signature()));
    return new PeerMessage.ConflictMessage(address(), both.subList(0, 1 + random.nextInt(2)));
  }

  /** Returns the sequence number of a bundle message. */
  public static long sequence(PeerMessage message) {
    return ((PeerMessage.BundleMessage) message).bundle().header().sequence();
  }

  private PeerMessage ofKind(int kind) {
    return switch (kind) {
      case 0 -> new PeerMessage.Hello(new Introduction(rsm(), replica(), domains()), signature());
      case 1 ->
          new PeerMessage.AttestationMessage(new SignedAttestation(attestation(), signature()));
      case 2 -> new PeerMessage.CertificateMessage(certificate());
      case 3 -> bundle(number(1), random.nextInt(random.nextBoolean() ? 200 : 20_000));
      case 4 -> new PeerMessage.AnnounceMessage(stream(), number(0), number(0));
      case 5 ->
          new PeerMessage.AckMessage(
              new SignedAck(stream(), epoch(), number(0), signature()),
              phi(),
              new LastCrossing(address(), number(0)));
      case 6 -> new PeerMessage.FetchMessage(stream(), number(1), 1 + random.nextInt(4096));
      case 7 -> new PeerMessage.ContactsMessage(List.of(contact(), contact()));
      case 8 -> new PeerMessage.Ping();
      case 9 -> new PeerMessage.RenewMessage(stream(), epoch(), number(1));
      case 10 -> new PeerMessage.AskMessage(stream(), number(1));
      case 12 -> quack();
      case 13 ->
          new PeerMessage.ConnectorMessage(
              bytes(random.nextInt(random.nextBoolean() ? 200 : 6000)));
      case 14 -> new PeerMessage.StatusRequest(stream(), number(1));
      case 15 ->
          new PeerMessage.StatusResponse(
              stream(),
              number(1),
              List.of(fact(), fact()).subList(0, random.nextInt(3)),
              number(0),
              EntryFact.Refund.ofCode(random.nextInt(3)).orElseThrow(),
              random.nextBoolean());
      default ->
          new PeerMessage.StatusResponse(
              stream(),
              number(1),
              random.nextBoolean() ? List.of(fact()) : List.of(fact(), fact()),
              true);
    };
  }

  private ReplicaId replica() {
    return new ReplicaId(rsm(), address());
  }

  private PeerMessage quack() {
    StreamId stream = stream();
    Epoch epoch = epoch();
    long quacked = number(1);
    Map<ReplicaId, SignedAck> acks = new HashMap<>();
    for (int i = random.nextInt(Math.min(signersMax, 20)); i >= 0; i--) {
      acks.put(
          new ReplicaId(stream.destination(), address()),
          new SignedAck(stream, epoch, Math.max(quacked, number(1)), signature()));
    }
    return new PeerMessage.QuackMessage(epoch, new QuackCertificate(stream, quacked, acks));
  }

  private EntryFact fact() {
    boolean isSent = random.nextBoolean();
    return new EntryFact(
        hash(),
        number(0),
        isSent ? Optional.empty() : Optional.of(Outcome.ofCode(1 + random.nextInt(3))),
        bytes(random.nextInt(EntryFact.REASON_BYTES_MAX + 1)),
        random.nextBoolean() ? Optional.empty() : Optional.of(delay()));
  }

  private TransferDelay delay() {
    return new TransferDelay(
        number(0), TransferDelay.State.ofCode(1 + random.nextInt(4)), number(0));
  }

  private SignedContact contact() {
    Endpoint endpoint =
        new Endpoint(
            random.nextBoolean() ? "node.example" : "2001:db8::7", 1 + random.nextInt(9999));
    return new SignedContact(new Contact(replica(), endpoint, number(0)), signature());
  }

  private List<SigningDomain> domains() {
    StreamId pair = stream();
    return SigningDomain.ordered(
        List.of(
            new SigningDomain(pair.source(), address()),
            new SigningDomain(pair.destination(), address())));
  }

  private BridgeAddress address() {
    return BridgeAddress.of(bytes(BridgeAddress.ADDRESS_BYTES).toArrayUnsafe());
  }

  private Attestation attestation() {
    return new Attestation(stream(), epoch(), number(1), number(1), hash(), hash());
  }

  private Certificate certificate() {
    BitSet signers = new BitSet();
    int count = random.nextInt(20);
    for (int i = 0; i < count; i++) {
      signers.set(
          random.nextInt(random.nextBoolean() ? 32 : StakeTable.VALIDATORS_MAX) % signersMax);
    }
    List<Signature> signatures = new ArrayList<>();
    for (int i = 0; i < signers.cardinality(); i++) {
      signatures.add(signature());
    }
    return new Certificate(attestation(), signers, signatures);
  }

  private PhiList phi() {
    int bits = random.nextInt(600);
    return PhiList.of(random.longs((bits + 63) / 64).toArray(), bits);
  }

  private StreamId stream() {
    if (onlyStream.isPresent()) {
      return onlyStream.get();
    }
    RsmId source = rsm();
    RsmId destination = rsm();
    return new StreamId(
        source, destination.equals(source) ? new RsmId(source.value() ^ 2) : destination);
  }

  private RsmId rsm() {
    return new RsmId(number(3));
  }

  private Epoch epoch() {
    return new Epoch(number(1));
  }

  /**
   * Returns a random number of at least {@code min}, drawn so that both small and huge values are
   * common.
   */
  private long number(long min) {
    long any = random.nextLong() >>> (1 + random.nextInt(63));
    return Math.max(min, any);
  }

  private Hash32 hash() {
    return Hash32.of(bytes(Hash32.HASH_BYTES).toArrayUnsafe());
  }

  private Signature signature() {
    return new Signature(bytes(Signature.BYTES));
  }

  private Bytes bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
