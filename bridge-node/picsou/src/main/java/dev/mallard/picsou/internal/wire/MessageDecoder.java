package dev.mallard.picsou.internal.wire;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.PeerChannel;
import dev.mallard.chain.TransferDelay;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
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
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Decodes the messages that {@link MessageEncoder} writes. It accepts exactly one encoding of each
 * message, and rejects trailing bytes. The exception is a Hello of an unknown wire version, whose
 * bytes after the version number are skipped.
 */
final class MessageDecoder {
  private final WireLimits limits;

  MessageDecoder(WireLimits limits) {
    this.limits = limits;
  }

  PeerMessage read(WireReader frame) throws MalformedException {
    int type = frame.u8();
    WireReader in = frame.slice(frame.size("message length", 0, frame.remaining()));
    PeerMessage message = readContent(type, in);
    in.checkEnd("a message of type " + type);
    return message;
  }

  private PeerMessage readContent(int type, WireReader in) throws MalformedException {
    return switch (type) {
      case WireFormat.HELLO -> readHello(in);
      case WireFormat.ATTESTATION ->
          new PeerMessage.AttestationMessage(
              new SignedAttestation(
                  AttestationLayout.read(in), AttestationLayout.readSignature(in)));
      case WireFormat.CONFLICT -> readConflict(in);
      case WireFormat.CERTIFICATE ->
          new PeerMessage.CertificateMessage(CertificateLayout.read(in, limits.signersMax()));
      case WireFormat.BUNDLE -> readBundle(in);
      case WireFormat.ANNOUNCE ->
          new PeerMessage.AnnounceMessage(
              in.stream(), in.atLeast("top", 0), in.atLeast("quacked", 0));
      case WireFormat.ACK -> readAck(in);
      case WireFormat.QUACK -> QuackLayout.read(in, limits.signersMax());
      case WireFormat.FETCH ->
          new PeerMessage.FetchMessage(
              in.stream(),
              in.atLeast("first bundle", 1),
              in.size("number of requested bundles", 1, limits.fetchBundlesMax()));
      case WireFormat.RENEW ->
          new PeerMessage.RenewMessage(in.stream(), in.epoch(), in.atLeast("bundle", 1));
      case WireFormat.ASK -> new PeerMessage.AskMessage(in.stream(), in.atLeast("entry", 1));
      case WireFormat.STATUS_REQUEST ->
          new PeerMessage.StatusRequest(in.stream(), in.atLeast("entry", 1));
      case WireFormat.STATUS_RESPONSE ->
          new PeerMessage.StatusResponse(
              in.stream(),
              in.atLeast("entry", 1),
              readFacts(in),
              in.atLeast("unhandled entry", 0),
              readRefund(in),
              readFlag(in));
      case WireFormat.CONTACTS -> readContacts(in);
      case WireFormat.CONNECTOR -> readConnector(in);
      case WireFormat.PING -> new PeerMessage.Ping();
      default -> throw new MalformedException("message type " + type);
    };
  }

  private static PeerMessage readConnector(WireReader in) throws MalformedException {
    if (in.remaining() > PeerChannel.MESSAGE_BYTES_MAX) {
      throw new MalformedException("a connector message of " + in.remaining() + " bytes");
    }
    return new PeerMessage.ConnectorMessage(in.payload(in.remaining()));
  }

  private static PeerMessage readConflict(WireReader in) throws MalformedException {
    BridgeAddress signer = in.address();
    int count = in.u8();
    List<SignedAttestation> statements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      statements.add(
          new SignedAttestation(AttestationLayout.read(in), AttestationLayout.readSignature(in)));
    }
    if (!PeerMessage.ConflictMessage.isValid(statements)) {
      throw new MalformedException(
          "a conflict message that does not hold one or two attestations of one stream");
    }
    return new PeerMessage.ConflictMessage(signer, statements);
  }

  private static PeerMessage readHello(WireReader in) throws MalformedException {
    if (in.i32() != WireFormat.MAGIC) {
      throw new MalformedException("a Hello of another protocol");
    }
    int protocol = in.u8();
    if (protocol != WireFormat.HELLO_VERSION) {
      in.skipRest();
      return new PeerMessage.ForeignHello(protocol);
    }
    RsmId rsm = in.rsm();
    ReplicaId called = new ReplicaId(in.rsm(), in.address());
    Introduction introduction = new Introduction(rsm, called, readDomains(in));
    return new PeerMessage.Hello(introduction, AttestationLayout.readSignature(in));
  }

  private static List<SigningDomain> readDomains(WireReader in) throws MalformedException {
    int count = in.u8();
    if (count == 0 || count > Introduction.DOMAINS_MAX) {
      throw new MalformedException("a Hello of " + count + " chains");
    }
    List<SigningDomain> domains = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SigningDomain domain = new SigningDomain(in.rsm(), in.address());
      if (i > 0 && domains.getLast().chain().compareTo(domain.chain()) >= 0) {
        throw new MalformedException("a Hello whose chains are not in order");
      }
      domains.add(domain);
    }
    return domains;
  }

  private static PeerMessage readContacts(WireReader in) throws MalformedException {
    int count = in.u16();
    if (count > PeerMessage.ContactsMessage.CONTACTS_MAX) {
      throw new MalformedException(count + " contacts in a message");
    }
    List<SignedContact> contacts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ReplicaId replica = new ReplicaId(in.rsm(), in.address());
      Endpoint endpoint = ContactsLayout.endpoint(in.copy(in.u16()));
      Contact contact = new Contact(replica, endpoint, in.atLeast("time of a contact", 0));
      contacts.add(new SignedContact(contact, AttestationLayout.readSignature(in)));
    }
    PeerMessage.ContactsMessage message = new PeerMessage.ContactsMessage(contacts);
    Optional<PeerMessage.VersionOffer> offer = VersionOfferLayout.read(message);
    return offer.isPresent() ? offer.get() : message;
  }

  private static EntryFact.Refund readRefund(WireReader in) throws MalformedException {
    int code = in.u8();
    return EntryFact.Refund.ofCode(code)
        .orElseThrow(() -> new MalformedException("a refund state of " + code));
  }

  private static boolean readFlag(WireReader in) throws MalformedException {
    int flag = in.u8();
    if (flag > 1) {
      throw new MalformedException("a flag of " + flag);
    }
    return flag == 1;
  }

  private static List<EntryFact> readFacts(WireReader in) throws MalformedException {
    int count = in.u8();
    if (count > PeerMessage.StatusResponse.FACTS_MAX) {
      throw new MalformedException(count + " facts of an entry");
    }
    List<EntryFact> facts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      facts.add(readFact(in));
    }
    return facts;
  }

  private static EntryFact readFact(WireReader in) throws MalformedException {
    Hash32 transaction = in.hash();
    long seconds = in.atLeast("time of a block", 0);
    Optional<Outcome> outcome = ofCode(in.u8(), Outcome::ofCode);
    int reasonBytes = in.u16();
    if (reasonBytes > EntryFact.REASON_BYTES_MAX) {
      throw new MalformedException("a reason of " + reasonBytes + " bytes");
    }
    return new EntryFact(transaction, seconds, outcome, in.payload(reasonBytes), readDelay(in));
  }

  private static Optional<TransferDelay> readDelay(WireReader in) throws MalformedException {
    Optional<TransferDelay.State> state = ofCode(in.u8(), TransferDelay.State::ofCode);
    return state.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new TransferDelay(
                in.atLeast("id of a delay", 0), state.get(), in.atLeast("end of a delay", 0)));
  }

  /** Decodes an optional enum value from its code; 0 means absent. */
  private static <T> Optional<T> ofCode(int code, IntFunction<T> value) throws MalformedException {
    try {
      return code == 0 ? Optional.empty() : Optional.of(value.apply(code));
    } catch (IllegalArgumentException unknown) {
      throw new MalformedException(String.valueOf(unknown.getMessage()));
    }
  }

  private PeerMessage readBundle(WireReader in) throws MalformedException {
    BundleHeader header = HeaderLayout.read(in);
    long top = in.atLeast("top", 0);
    long quacked = in.atLeast("quacked", 0);
    Certificate certificate = CertificateLayout.read(in, limits.signersMax());
    int entriesBytes = in.size("bytes of entries", 0, limits.bundleBytesMax());
    EncodedEntries entries = new EncodedEntries(in.pooled(entriesBytes));
    return new PeerMessage.BundleMessage(
        new OfferedBundle(header, entries, certificate), top, quacked);
  }

  private PeerMessage readAck(WireReader in) throws MalformedException {
    StreamId stream = in.stream();
    Epoch epoch = in.epoch();
    long cumulative = in.atLeast("cumulative acknowledgement", 0);
    SignedAck ack = new SignedAck(stream, epoch, cumulative, AttestationLayout.readSignature(in));
    PhiList phi = PhiLayout.read(in, limits.phiBitsMax());
    LastCrossing crossing =
        new LastCrossing(in.address(), in.atLeast("number of the last crossing", 0));
    return new PeerMessage.AckMessage(ack, phi, crossing);
  }
}
