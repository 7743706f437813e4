package dev.mallard.wire;

import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.SignedContact;
import dev.mallard.certify.SigningDomain;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes messages, each with its type and length before it; the other half of {@link
 * MessageDecoder}.
 */
final class MessageEncoder {
  private MessageEncoder() {}

  static void write(PeerMessage message, WireWriter out) {
    out.u8(type(message));
    out.i32(MessageSize.bytes(message) - WireFormat.MESSAGE_PREFIX_BYTES);
    switch (message) {
      case PeerMessage.Hello hello -> writeHello(hello, out);
      case PeerMessage.ForeignHello(int protocol) -> writeHelloStart(protocol, out);
      case PeerMessage.AttestationMessage(var signed) -> {
        AttestationLayout.write(signed.attestation(), out);
        out.bytes(signed.signature().compact());
      }
      case PeerMessage.ConflictMessage(var signer, var statements) -> {
        out.address(signer);
        out.u8(statements.size());
        for (var signed : statements) {
          AttestationLayout.write(signed.attestation(), out);
          out.bytes(signed.signature().compact());
        }
      }
      case PeerMessage.CertificateMessage(var certificate) ->
          CertificateLayout.write(certificate, out);
      case PeerMessage.BundleMessage bundle -> writeBundle(bundle, out);
      case PeerMessage.AnnounceMessage announce -> {
        out.stream(announce.stream());
        out.i64(announce.top());
        out.i64(announce.quacked());
      }
      case PeerMessage.AckMessage ack -> writeAck(ack, out);
      case PeerMessage.QuackMessage quack -> QuackLayout.write(quack, out);
      case PeerMessage.FetchMessage fetch -> {
        out.stream(fetch.stream());
        out.i64(fetch.from());
        out.i32(fetch.count());
      }
      case PeerMessage.RenewMessage renew -> {
        out.stream(renew.stream());
        out.epoch(renew.epoch());
        out.i64(renew.sequence());
      }
      case PeerMessage.AskMessage ask -> {
        out.stream(ask.stream());
        out.i64(ask.index());
      }
      case PeerMessage.FactMessage told -> {
        out.stream(told.stream());
        out.i64(told.index());
        out.u8(told.facts().size());
        told.facts().forEach(fact -> writeFact(fact, out));
      }
      case PeerMessage.ContactsMessage(var contacts) -> writeContacts(contacts, out);
      case PeerMessage.VersionOffer offer ->
          writeContacts(VersionOfferLayout.asContacts(offer).contacts(), out);
      case PeerMessage.ConnectorMessage(var content) -> out.bytes(content);
      case PeerMessage.Ping ping -> {}
    }
  }

  private static int type(PeerMessage message) {
    return switch (message) {
      case PeerMessage.Hello hello -> WireFormat.HELLO;
      case PeerMessage.ForeignHello hello -> WireFormat.HELLO;
      case PeerMessage.AttestationMessage attestation -> WireFormat.ATTESTATION;
      case PeerMessage.ConflictMessage conflict -> WireFormat.CONFLICT;
      case PeerMessage.CertificateMessage certificate -> WireFormat.CERTIFICATE;
      case PeerMessage.BundleMessage bundle -> WireFormat.BUNDLE;
      case PeerMessage.AnnounceMessage announce -> WireFormat.ANNOUNCE;
      case PeerMessage.AckMessage ack -> WireFormat.ACK;
      case PeerMessage.QuackMessage quack -> WireFormat.QUACK;
      case PeerMessage.FetchMessage fetch -> WireFormat.FETCH;
      case PeerMessage.RenewMessage renew -> WireFormat.RENEW;
      case PeerMessage.AskMessage ask -> WireFormat.ASK;
      case PeerMessage.FactMessage fact -> WireFormat.FACT;
      case PeerMessage.ContactsMessage contacts -> WireFormat.CONTACTS;
      case PeerMessage.VersionOffer offer -> WireFormat.CONTACTS;
      case PeerMessage.ConnectorMessage connector -> WireFormat.CONNECTOR;
      case PeerMessage.Ping ping -> WireFormat.PING;
    };
  }

  private static void writeHelloStart(int protocol, WireWriter out) {
    out.i32(WireFormat.MAGIC);
    out.u8(protocol);
  }

  private static void writeHello(PeerMessage.Hello hello, WireWriter out) {
    writeHelloStart(WireFormat.VERSION_MIN, out);
    Introduction said = hello.said();
    out.rsm(said.rsm());
    writeReplica(said.called(), out);
    out.u8(said.signsFor().size());
    for (SigningDomain domain : said.signsFor()) {
      out.rsm(domain.chain());
      out.address(domain.inbox());
    }
    out.bytes(hello.signature().compact());
  }

  private static void writeReplica(ReplicaId replica, WireWriter out) {
    out.rsm(replica.rsm());
    out.address(replica.key());
  }

  private static void writeContacts(List<SignedContact> contacts, WireWriter out) {
    out.u16(contacts.size());
    for (SignedContact signed : contacts) {
      writeReplica(signed.contact().replica(), out);
      Bytes endpoint = ContactsLayout.endpoint(signed.contact());
      out.u16(endpoint.size());
      out.bytes(endpoint);
      out.i64(signed.contact().writtenMillis());
      out.bytes(signed.signature().compact());
    }
  }

  private static void writeFact(EntryFact fact, WireWriter out) {
    out.hash(fact.transaction());
    out.i64(fact.seconds());
    out.u8(fact.outcome().map(Outcome::code).orElse(0));
    out.u16(fact.reason().size());
    out.bytes(fact.reason());
    out.u8(fact.delay().map(delay -> delay.state().code()).orElse(0));
    fact.delay()
        .ifPresent(delay -> {
          out.i64(delay.id());
          out.i64(delay.untilMillis());
        });
  }

  private static void writeBundle(PeerMessage.BundleMessage message, WireWriter out) {
    OfferedBundle bundle = message.bundle();
    HeaderLayout.write(bundle.header(), out);
    out.i64(message.top());
    out.i64(message.quacked());
    CertificateLayout.write(bundle.proof(), out);
    Bytes entries = bundle.body().encoded();
    out.i32(entries.size());
    out.bytes(entries);
  }

  private static void writeAck(PeerMessage.AckMessage message, WireWriter out) {
    out.stream(message.ack().stream());
    out.epoch(message.ack().epoch());
    out.i64(message.ack().cumulative());
    out.bytes(message.ack().signature().compact());
    PhiLayout.write(message.phi(), out);
    out.address(message.crossing().sender());
    out.i64(message.crossing().sequence());
  }
}
