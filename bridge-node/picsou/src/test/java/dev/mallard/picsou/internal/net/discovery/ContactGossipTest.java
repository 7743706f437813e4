package dev.mallard.picsou.internal.net.discovery;

import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("EPOCH-6")
class ContactGossipTest {
  private final AddressBook book =
      new AddressBook(id(0), NetworkFixture.key(0), SignatureSchemes.fastest(), peer -> true);
  private final List<ReplicaId> peers =
      IntStream.range(0, 199)
          .mapToObj(i -> new ReplicaId(new RsmId(100 + i), id(1).key()))
          .toList();
  private final Map<ReplicaId, Set<ReplicaId>> recipients = new HashMap<>();
  private final ContactGossip gossip =
      new ContactGossip(id(0), book, this::onSent, new SplittableRandom(1), 0);

  ContactGossipTest() {
    book.signOwn(new Endpoint("127.0.0.1", 1));
    assertTrue(book.verifyAndAdd(List.of(AddressBookTest.contact(2, 2, "127.0.0.1", 2, 1))));
  }

  private void onSent(ReplicaId peer, PeerMessage message) {
    for (SignedContact signed : ((PeerMessage.ContactsMessage) message).contacts()) {
      recipients.computeIfAbsent(signed.contact().replica(), of -> new HashSet<>()).add(peer);
    }
  }

  private int recipientCount(int number) {
    return recipients.getOrDefault(id(number), Set.of()).size();
  }

  private void assertTheRestCatchUpOneByOne() {
    for (int round = 1; round <= peers.size() - ContactGossip.FAN_OUT; round++) {
      gossip.onSweep(List.of(), peers, round * ContactGossip.CATCH_UP_NANOS);
      assertEquals(ContactGossip.FAN_OUT + round, recipientCount(2));
    }
    recipients.clear();
    gossip.onSweep(List.of(), peers, 1_000 * ContactGossip.CATCH_UP_NANOS);
    assertEquals(Map.of(), recipients);
  }

  @Test
  void onlyAFewNewConnectionsGetTheWholeBookAtOnce() {
    peers.forEach(peer -> gossip.onConnected(peer, 0));

    assertEquals(peers.size(), recipientCount(0));
    assertEquals(ContactGossip.FAN_OUT, recipientCount(2));
    assertTheRestCatchUpOneByOne();
  }

  @Test
  void otherContactsGoToAFewPeersAndTheOwnContactToAll() {
    gossip.onSweep(List.of(id(0), id(2)), peers, 0);

    assertEquals(peers.size(), recipientCount(0));
    assertEquals(ContactGossip.FAN_OUT, recipientCount(2));
    assertTheRestCatchUpOneByOne();
  }
}
