package dev.mallard.net;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.Contact;
import dev.mallard.certify.ContactDigest;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.certify.SignedContact;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.wire.PeerMessage;
import dev.mallard.wire.PeerMessage.ContactsMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where validators are, in their own words ([EPOCH-6]). What one of them has signed the others pass
 * on: nobody can change it, and who keeps it back is only silent. Any thread that may block, for it
 * checks signatures.
 */
final class ContactBook {
  /**
   * News of one validator are passed on, and followed, no more often: else a liar that moves all
   * the time would have everybody call wherever it says.
   */
  private static final long NEWS_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

  private final ReplicaId self;
  private final BridgeSigner key;
  private final SignatureScheme scheme;
  private final Predicate<ReplicaId> isPeer;
  private final Map<ReplicaId, SignedContact> contacts = new ConcurrentSkipListMap<>();
  private final Map<ReplicaId, Long> toldNanos = new ConcurrentHashMap<>();
  private final Set<ReplicaId> news = ConcurrentHashMap.newKeySet();

  /**
   * An empty book.
   *
   * @param isPeer of whom it takes contacts
   */
  ContactBook(
      ReplicaId self, BridgeSigner key, SignatureScheme scheme, Predicate<ReplicaId> isPeer) {
    this.self = self;
    this.key = key;
    this.scheme = scheme;
    this.isPeer = isPeer;
  }

  /** Takes up what an earlier run has written down. */
  void remember(List<SignedContact> kept) {
    kept.stream()
        .filter(signed -> ContactDigest.isGenuine(signed, scheme))
        .forEach(signed -> contacts.put(signed.contact().replica(), signed));
  }

  /** Writes this node's own contact, unless the one that is known says the same. */
  void writeOwn(Endpoint endpoint) {
    Optional<Contact> known = find(self);
    if (known.isEmpty() || !known.get().endpoint().equals(endpoint)) {
      writeOwn(endpoint, known.map(before -> before.writtenMillis() + 1).orElse(0L));
    }
  }

  private void writeOwn(Endpoint endpoint, long millisMin) {
    Contact own = new Contact(self, endpoint, Math.max(System.currentTimeMillis(), millisMin));
    contacts.put(self, new SignedContact(own, key.sign(ContactDigest.text(own))));
    news.add(self);
  }

  /** It is no peer any more. */
  void forget(ReplicaId replica) {
    contacts.remove(replica);
    news.remove(replica);
    toldNanos.remove(replica);
  }

  /** Where a replica is by its own word. */
  Optional<Contact> find(ReplicaId replica) {
    return Optional.ofNullable(contacts.get(replica)).map(SignedContact::contact);
  }

  /**
   * What of this is news, for {@link #take}: of each validator one contact at most, so that nobody
   * makes much work. Looks at no signature; never blocks.
   */
  List<SignedContact> newest(List<SignedContact> said) {
    Map<ReplicaId, SignedContact> newest = new HashMap<>();
    for (SignedContact signed : said) {
      if (isNews(signed.contact())) {
        newest.merge(
            signed.contact().replica(),
            signed,
            (one, other) ->
                one.contact().writtenMillis() < other.contact().writtenMillis() ? other : one);
      }
    }
    return List.copyOf(newest.values());
  }

  /**
   * Believes what is signed by whom it is about. False if something is not: the rest isn't looked
   * at then.
   */
  synchronized boolean take(List<SignedContact> said) {
    for (SignedContact signed : said) {
      if (isNews(signed.contact())) {
        if (!ContactDigest.isGenuine(signed, scheme)) {
          return false;
        }
        onNews(signed);
      }
    }
    return true;
  }

  private boolean isNews(Contact told) {
    ReplicaId replica = told.replica();
    Optional<Contact> known = find(replica);
    return known.isPresent()
        ? told.writtenMillis() > known.get().writtenMillis()
        : isPeer.test(replica); // a node without an endpoint has none to tell
  }

  private void onNews(SignedContact signed) {
    Contact contact = signed.contact();
    if (contact.replica().equals(self)) {
      // Of an earlier run, when this machine's clock was ahead: the present one must outdo it.
      find(self).ifPresent(own -> writeOwn(own.endpoint(), contact.writtenMillis() + 1));
    } else {
      contacts.put(contact.replica(), signed);
      news.add(contact.replica());
    }
  }

  /** All that is known, for who has just come; one message at least. */
  List<PeerMessage> all() {
    return messages(contacts.keySet());
  }

  /** Of whom there are news that are due now; each is named once. */
  List<ReplicaId> takeNews(long nowNanos) {
    List<ReplicaId> due =
        news.stream()
            .filter(replica -> {
              Long told = toldNanos.get(replica);
              return told == null || nowNanos - told >= NEWS_NANOS_MIN;
            })
            .toList();
    for (ReplicaId replica : due) {
      news.remove(replica);
      toldNanos.put(replica, nowNanos);
    }
    return due;
  }

  /** For the next start. */
  List<SignedContact> toKeep() {
    return List.copyOf(contacts.values());
  }

  /** Where these are, for peers. */
  List<PeerMessage> messages(Collection<ReplicaId> of) {
    List<SignedContact> told =
        of.stream()
            .filter(replica -> replica.equals(self) || isPeer.test(replica))
            .flatMap(replica -> Stream.ofNullable(contacts.get(replica)))
            .toList();
    List<PeerMessage> messages = new ArrayList<>();
    int from = 0;
    do {
      int to = Math.min(told.size(), from + ContactsMessage.CONTACTS_MAX);
      messages.add(new ContactsMessage(told.subList(from, to)));
      from = to;
    } while (from < told.size());
    return messages;
  }
}
