package dev.mallard.picsou.internal.net.discovery;

import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.ContactDigest;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.registry.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("EPOCH-6")
public class AddressBookTest {
  private final CountingScheme scheme = new CountingScheme();
  private final AddressBook book =
      new AddressBook(id(0), NetworkFixture.key(0), scheme, peer -> !peer.equals(id(0)));

  private static final class CountingScheme implements SignatureScheme {
    private final SignatureScheme scheme = SignatureSchemes.fastest();
    private int checked;

    @Override
    public Signature sign(Hash32 digest, byte[] privateKey) {
      return scheme.sign(digest, privateKey);
    }

    @Override
    public Optional<BridgeAddress> recover(Hash32 digest, Signature signature) {
      checked++;
      return scheme.recover(digest, signature);
    }

    @Override
    public BridgeAddress addressOf(byte[] privateKey) {
      return scheme.addressOf(privateKey);
    }
  }

  /**
   * Returns a contact (signed address) for {@code replica}, signed with the key of replica {@code
   * signer}.
   */
  public static SignedContact contact(
      int signer, int replica, String host, int port, long writtenMillis) {
    Contact contact = new Contact(id(replica), new Endpoint(host, port), writtenMillis);
    return new SignedContact(contact, NetworkFixture.key(signer).sign(ContactDigest.text(contact)));
  }

  private static SignedContact contact(int replica, int port) {
    return contact(replica, replica, "127.0.0.1", port, port);
  }

  @Test
  void aFloodOfForgedContactsCostsOneSignatureCheck() {
    List<SignedContact> flood = new ArrayList<>();
    for (int i = 1; i <= 50; i++) {
      flood.add(contact(1, 2, "127.0.0.1", 1, i));
      flood.add(contact(1, 3, "127.0.0.1", 1, i));
    }

    assertEquals(2, book.selectNewer(flood).size());
    assertFalse(book.verifyAndAdd(flood));
    assertEquals(1, scheme.checked);
    assertEquals(Optional.empty(), book.find(id(2)));
  }

  @Test
  void rapidUpdatesAreStoredAtOnceAndGossipedLater() {
    long now = System.nanoTime();
    assertTrue(book.verifyAndAdd(List.of(contact(2, 1000))));
    assertEquals(List.of(id(2)), book.takeDueUpdates(now));

    assertTrue(book.verifyAndAdd(List.of(contact(2, 2000))));
    assertTrue(book.verifyAndAdd(List.of(contact(2, 1500))));

    assertEquals(2000, book.find(id(2)).orElseThrow().endpoint().port());
    assertEquals(List.of(), book.takeDueUpdates(now + TimeUnit.SECONDS.toNanos(4)));
    assertEquals(List.of(id(2)), book.takeDueUpdates(now + TimeUnit.SECONDS.toNanos(5)));
    assertEquals(List.of(), book.takeDueUpdates(now + TimeUnit.SECONDS.toNanos(60)));
  }
}
