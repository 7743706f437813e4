package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.stake.registry.Endpoint;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * The wire encoding of a contact's endpoint: ASCII text, of which only the canonical form is
 * accepted.
 */
final class ContactsLayout {
  private ContactsLayout() {}

  static Bytes endpoint(Contact contact) {
    return Bytes.wrap(contact.endpoint().toString().getBytes(StandardCharsets.US_ASCII));
  }

  static Endpoint endpoint(byte[] text) throws MalformedException {
    String written = new String(text, StandardCharsets.US_ASCII);
    return Endpoint.parse(written)
        .filter(endpoint -> endpoint.toString().equals(written))
        .orElseThrow(() -> new MalformedException("a contact without a usable endpoint"));
  }
}
