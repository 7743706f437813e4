package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.wire.PeerMessage.ContactsMessage;
import dev.mallard.picsou.internal.wire.PeerMessage.VersionOffer;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The wire layout of the message that announces a node's supported wire versions. It is encoded as
 * a contact whose bridge key is all zeros ([WIRE-1]), which is the form that released nodes send
 * and expect. The contact's time field holds {@code u8 lowest, u8 highest}, and its signature field
 * holds the zero-padded release string.
 */
final class VersionOfferLayout {
  private static final ReplicaId NO_VALIDATOR = new ReplicaId(new RsmId(1), BridgeAddress.ZERO);
  private static final Endpoint NO_ENDPOINT = new Endpoint("version", 1);

  private VersionOfferLayout() {}

  static ContactsMessage asContacts(VersionOffer offer) {
    long versions = (long) offer.lowest() << Byte.SIZE | offer.highest();
    byte[] release = offer.release().getBytes(StandardCharsets.US_ASCII);
    return new ContactsMessage(
        List.of(
            new SignedContact(
                new Contact(NO_VALIDATOR, NO_ENDPOINT, versions),
                new Signature(Bytes.wrap(Arrays.copyOf(release, Signature.BYTES))))));
  }

  /**
   * Returns the version announcement that a contacts message encodes, or empty if it encodes none.
   */
  static Optional<VersionOffer> read(ContactsMessage message) {
    if (message.contacts().size() != 1
        || !message.contacts().getFirst().contact().replica().equals(NO_VALIDATOR)) {
      return Optional.empty();
    }
    SignedContact only = message.contacts().getFirst();
    long versions = only.contact().writtenMillis();
    int lowest = (int) (versions >> Byte.SIZE) & 0xff;
    int highest = (int) versions & 0xff;
    String release =
        new String(only.signature().compact().toArray(), StandardCharsets.US_ASCII).trim();
    return VersionOffer.isValid(lowest, highest, release)
        ? Optional.of(new VersionOffer(lowest, highest, release))
            .filter(offer -> asContacts(offer).equals(message))
        : Optional.empty();
  }
}
