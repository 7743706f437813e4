package dev.mallard.picsou.internal.wire;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** Encodes messages, each prefixed with its type and length. {@link MessageDecoder} reads them. */
final class MessageEncoder {
  private MessageEncoder() {}

  static void write(PeerMessage message, WireWriter out) {
    int length = MessageSize.bytes(message) - WireFormat.MESSAGE_PREFIX_BYTES;
    switch (message) {
      case PeerMessage.Hello hello -> writeHello(hello, out.begin(WireFormat.HELLO, length));
      case PeerMessage.ForeignHello(int protocol) ->
          out.begin(WireFormat.HELLO, length).i32(WireFormat.MAGIC).u8(protocol);
      case PeerMessage.AttestationMessage(var signed) ->
          writeSigned(signed, out.begin(WireFormat.ATTESTATION, length));
      case PeerMessage.ConflictMessage(var signer, var statements) -> {
        out.begin(WireFormat.CONFLICT, length).address(signer).u8(statements.size());
        statements.forEach(signed -> writeSigned(signed, out));
      }
      case PeerMessage.CertificateMessage(var certificate) ->
          CertificateLayout.write(certificate, out.begin(WireFormat.CERTIFICATE, length));
      case PeerMessage.BundleMessage bundle ->
          writeBundle(bundle, out.begin(WireFormat.BUNDLE, length));
      case PeerMessage.AnnounceMessage(var stream, long top, long quacked) ->
          out.begin(WireFormat.ANNOUNCE, length).stream(stream).i64(top).i64(quacked);
      case PeerMessage.AckMessage ack -> writeAck(ack, out.begin(WireFormat.ACK, length));
      case PeerMessage.QuackMessage quack ->
          QuackLayout.write(quack, out.begin(WireFormat.QUACK, length));
      case PeerMessage.FetchMessage(var stream, long from, int count) ->
          out.begin(WireFormat.FETCH, length).stream(stream).i64(from).i32(count);
      case PeerMessage.RenewMessage(var stream, var epoch, long sequence) ->
          out.begin(WireFormat.RENEW, length).stream(stream).epoch(epoch).i64(sequence);
      case PeerMessage.AskMessage(var stream, long index) ->
          out.begin(WireFormat.ASK, length).stream(stream).i64(index);
      case PeerMessage.StatusRequest(var stream, long index) ->
          out.begin(WireFormat.STATUS_REQUEST, length).stream(stream).i64(index);
      case PeerMessage.StatusResponse status ->
          writeStatus(status, out.begin(WireFormat.STATUS_RESPONSE, length));
      case PeerMessage.ContactsMessage contacts ->
          writeContacts(contacts, out.begin(WireFormat.CONTACTS, length));
      case PeerMessage.VersionOffer offer -> write(VersionOfferLayout.asContacts(offer), out);
      case PeerMessage.ConnectorMessage(var content) ->
          out.begin(WireFormat.CONNECTOR, length).bytes(content);
      case PeerMessage.Ping _ -> out.begin(WireFormat.PING, length);
    }
  }

  private static void writeSigned(SignedAttestation signed, WireWriter out) {
    AttestationLayout.write(signed.attestation(), out);
    out.bytes(signed.signature().compact());
  }

  private static void writeHello(PeerMessage.Hello hello, WireWriter out) {
    Introduction introduction = hello.introduction();
    out.i32(WireFormat.MAGIC).u8(WireFormat.HELLO_VERSION);
    out.rsm(introduction.rsm())
        .rsm(introduction.called().rsm())
        .address(introduction.called().key());
    out.u8(introduction.signsFor().size());
    introduction.signsFor().forEach(domain -> out.rsm(domain.chain()).address(domain.inbox()));
    out.bytes(hello.signature().compact());
  }

  private static void writeContacts(PeerMessage.ContactsMessage message, WireWriter out) {
    out.u16(message.contacts().size());
    for (SignedContact signed : message.contacts()) {
      Contact contact = signed.contact();
      Bytes endpoint = ContactsLayout.endpoint(contact);
      out.rsm(contact.replica().rsm()).address(contact.replica().key());
      out.u16(endpoint.size()).bytes(endpoint);
      out.i64(contact.writtenMillis()).bytes(signed.signature().compact());
    }
  }

  private static void writeStatus(PeerMessage.StatusResponse status, WireWriter out) {
    writeFacts(status.facts(), out.stream(status.stream()).i64(status.index()));
    out.i64(status.unhandledEntry()).u8(status.refund().code()).u8(status.isComplete() ? 1 : 0);
  }

  private static void writeFacts(List<EntryFact> facts, WireWriter out) {
    out.u8(facts.size());
    facts.forEach(fact -> writeFact(fact, out));
  }

  private static void writeFact(EntryFact fact, WireWriter out) {
    out.hash(fact.transaction()).i64(fact.seconds());
    out.u8(fact.outcome().map(Outcome::code).orElse(0));
    out.u16(fact.reason().size()).bytes(fact.reason());
    out.u8(fact.delay().map(delay -> delay.state().code()).orElse(0));
    fact.delay().ifPresent(delay -> out.i64(delay.id()).i64(delay.untilMillis()));
  }

  private static void writeBundle(PeerMessage.BundleMessage message, WireWriter out) {
    OfferedBundle bundle = message.bundle();
    HeaderLayout.write(bundle.header(), out);
    out.i64(message.top()).i64(message.quacked());
    CertificateLayout.write(bundle.proof(), out);
    Bytes entries = bundle.body().encoded();
    out.i32(entries.size()).bytes(entries);
  }

  private static void writeAck(PeerMessage.AckMessage message, WireWriter out) {
    SignedAck ack = message.ack();
    out.stream(ack.stream()).epoch(ack.epoch());
    out.i64(ack.cumulative()).bytes(ack.signature().compact());
    PhiLayout.write(message.phi(), out);
    out.address(message.crossing().sender()).i64(message.crossing().sequence());
  }
}
