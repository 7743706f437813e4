package dev.mallard.picsou.internal.wire;

import dev.mallard.chain.EntryFact;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;

/**
 * Computes a message's size in a frame, including its type and length prefix, without encoding it.
 */
public final class MessageSize {
  /**
   * The size of the fields with which a Hello of every wire version begins: message type, length,
   * magic number and version.
   */
  private static final int FOREIGN_HELLO_BYTES =
      WireFormat.MESSAGE_PREFIX_BYTES + Integer.BYTES + 1;

  /** The size of a chain id followed by an address. */
  private static final int CHAIN_ADDRESS_BYTES = Long.BYTES + BridgeAddress.ADDRESS_BYTES;

  /** The size of a Hello without its variable-length list of chain ids and Inbox addresses. */
  private static final int HELLO_FIXED_BYTES =
      FOREIGN_HELLO_BYTES + Long.BYTES + CHAIN_ADDRESS_BYTES + 1 + Signature.BYTES;

  static final int HELLO_BYTES_MAX =
      HELLO_FIXED_BYTES + Introduction.DOMAINS_MAX * CHAIN_ADDRESS_BYTES;

  /**
   * The size of an encoded contact, including its signature, without the variable-length text of
   * its network address.
   */
  private static final int CONTACT_FIXED_BYTES =
      CHAIN_ADDRESS_BYTES + 2 + Long.BYTES + Signature.BYTES;

  /** The size of a bundle message without its certificate and entries. */
  static final int BUNDLE_FIXED_BYTES =
      WireFormat.MESSAGE_PREFIX_BYTES + HeaderLayout.BYTES + 2 * Long.BYTES + Integer.BYTES;

  /** The size of an ack message without its phi-list. */
  static final int ACK_FIXED_BYTES =
      WireFormat.MESSAGE_PREFIX_BYTES
          + 4 * Long.BYTES
          + Signature.BYTES
          + BridgeAddress.ADDRESS_BYTES
          + Long.BYTES;

  /** The size of an encoded {@link EntryFact} without its revert data and delay fields. */
  private static final int FACT_FIXED_BYTES = Hash32.HASH_BYTES + Long.BYTES + 1 + 2 + 1;

  private MessageSize() {}

  /** Returns the exact encoded size of a message. */
  public static int bytes(PeerMessage message) {
    return switch (message) {
      case PeerMessage.Hello hello ->
          HELLO_FIXED_BYTES + hello.introduction().signsFor().size() * CHAIN_ADDRESS_BYTES;
      case PeerMessage.ForeignHello hello -> FOREIGN_HELLO_BYTES;
      case PeerMessage.AttestationMessage attestation ->
          WireFormat.MESSAGE_PREFIX_BYTES + AttestationLayout.BYTES + Signature.BYTES;
      case PeerMessage.ConflictMessage conflict ->
          WireFormat.MESSAGE_PREFIX_BYTES
              + BridgeAddress.ADDRESS_BYTES
              + 1
              + conflict.statements().size() * (AttestationLayout.BYTES + Signature.BYTES);
      case PeerMessage.CertificateMessage certificate ->
          WireFormat.MESSAGE_PREFIX_BYTES + CertificateLayout.bytes(certificate.certificate());
      case PeerMessage.BundleMessage bundle ->
          BUNDLE_FIXED_BYTES
              + CertificateLayout.bytes(bundle.bundle().proof())
              + bundle.bundle().body().sizeBytes();
      case PeerMessage.AnnounceMessage announce -> WireFormat.MESSAGE_PREFIX_BYTES + 4 * Long.BYTES;
      case PeerMessage.AckMessage ack -> ACK_FIXED_BYTES + PhiLayout.bytes(ack.phi().length());
      case PeerMessage.QuackMessage quack ->
          WireFormat.MESSAGE_PREFIX_BYTES + QuackLayout.bytes(quack);
      case PeerMessage.FetchMessage fetch ->
          WireFormat.MESSAGE_PREFIX_BYTES + 3 * Long.BYTES + Integer.BYTES;
      case PeerMessage.RenewMessage renew -> WireFormat.MESSAGE_PREFIX_BYTES + 4 * Long.BYTES;
      case PeerMessage.AskMessage _, PeerMessage.StatusRequest _ ->
          WireFormat.MESSAGE_PREFIX_BYTES + 3 * Long.BYTES;
      case PeerMessage.StatusResponse status -> statusBytes(status.facts());
      case PeerMessage.ContactsMessage(var contacts) ->
          WireFormat.MESSAGE_PREFIX_BYTES
              + 2
              + contacts.stream()
                  .mapToInt(signed ->
                      CONTACT_FIXED_BYTES + ContactsLayout.endpoint(signed.contact()).size())
                  .sum();
      case PeerMessage.VersionOffer offer -> bytes(VersionOfferLayout.asContacts(offer));
      case PeerMessage.ConnectorMessage(var content) ->
          WireFormat.MESSAGE_PREFIX_BYTES + content.size();
      case PeerMessage.Ping ping -> WireFormat.MESSAGE_PREFIX_BYTES;
    };
  }

  private static int statusBytes(List<EntryFact> facts) {
    return WireFormat.MESSAGE_PREFIX_BYTES
        + 3 * Long.BYTES
        + 1
        + facts.stream().mapToInt(MessageSize::factBytes).sum()
        + Long.BYTES
        + 2;
  }

  private static int factBytes(EntryFact fact) {
    return FACT_FIXED_BYTES
        + fact.reason().size()
        + (fact.delay().isPresent() ? 2 * Long.BYTES : 0);
  }
}
