package dev.mallard.picsou.internal.net.discovery;

import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessage.ContactsMessage;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.ContactDigest;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.registry.Endpoint;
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
 * Holds the newest signed contact (network address) of each validator ([EPOCH-6]). A validator
 * signs its own contact and other nodes gossip it, so a Byzantine node can withhold a contact but
 * cannot alter it. Thread-safe. Methods that verify or create signatures must run on a thread that
 * may block.
 */
public final class AddressBook {
  /**
   * The minimum time between two address changes of one validator that this node gossips and dials.
   * Without it, a Byzantine validator that keeps changing its address could make every node flood
   * arbitrary hosts with connections.
   */
  private static final long UPDATE_INTERVAL_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

  private final ReplicaId self;
  private final BridgeSigner key;
  private final SignatureScheme scheme;
  private final Predicate<ReplicaId> isPeer;
  private final Map<ReplicaId, SignedContact> contacts = new ConcurrentSkipListMap<>();
  private final Map<ReplicaId, Long> gossipedAtNanos = new ConcurrentHashMap<>();
  private final Set<ReplicaId> updated = ConcurrentHashMap.newKeySet();

  /**
   * Creates an empty address book.
   *
   * @param isPeer selects the replicas whose contacts are accepted
   */
  public AddressBook(
      ReplicaId self, BridgeSigner key, SignatureScheme scheme, Predicate<ReplicaId> isPeer) {
    this.self = self;
    this.key = key;
    this.scheme = scheme;
    this.isPeer = isPeer;
  }

  /** Restores the contacts that an earlier run saved, skipping any with an invalid signature. */
  public void restore(List<SignedContact> saved) {
    saved.stream()
        .filter(signed -> ContactDigest.isGenuine(signed, scheme))
        .forEach(signed -> contacts.put(signed.contact().replica(), signed));
  }

  /**
   * Signs a new contact for this node, unless its current contact already has the given endpoint.
   */
  public void signOwn(Endpoint endpoint) {
    Optional<Contact> known = find(self);
    if (known.isEmpty() || !known.get().endpoint().equals(endpoint)) {
      signOwn(endpoint, known.map(before -> before.writtenMillis() + 1).orElse(0L));
    }
  }

  private void signOwn(Endpoint endpoint, long millisMin) {
    Contact own = new Contact(self, endpoint, Math.max(System.currentTimeMillis(), millisMin));
    contacts.put(self, new SignedContact(own, key.sign(ContactDigest.text(own))));
    updated.add(self);
  }

  /** Removes the contact of a replica that is no longer a peer. */
  public void remove(ReplicaId replica) {
    contacts.remove(replica);
    updated.remove(replica);
    gossipedAtNanos.remove(replica);
  }

  /** Returns the newest known contact that the replica has signed. */
  public Optional<Contact> find(ReplicaId replica) {
    return Optional.ofNullable(contacts.get(replica)).map(SignedContact::contact);
  }

  /**
   * Selects the received contacts that are worth passing to {@link #verifyAndAdd}: those newer than
   * the known ones, and at most one per validator, which bounds the signature checks that a peer
   * can cause. Verifies no signature and never blocks.
   */
  public List<SignedContact> selectNewer(List<SignedContact> received) {
    Map<ReplicaId, SignedContact> newest = new HashMap<>();
    for (SignedContact signed : received) {
      if (isNewer(signed.contact())) {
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
   * Verifies and stores the contacts that are newer than the known ones. Returns false at the first
   * invalid signature, and ignores the remaining contacts.
   */
  public synchronized boolean verifyAndAdd(List<SignedContact> received) {
    for (SignedContact signed : received) {
      if (isNewer(signed.contact())) {
        if (!ContactDigest.isGenuine(signed, scheme)) {
          return false;
        }
        store(signed);
      }
    }
    return true;
  }

  private boolean isNewer(Contact contact) {
    ReplicaId replica = contact.replica();
    Optional<Contact> known = find(replica);
    return known.isPresent()
        ? contact.writtenMillis() > known.get().writtenMillis()
        : isPeer.test(replica); // False for this node's own id if it advertises no address.
  }

  private void store(SignedContact signed) {
    Contact contact = signed.contact();
    if (contact.replica().equals(self)) {
      // Peers hold a contact of this node that is dated later than its current contact, because
      // an earlier run's clock was ahead. Sign a contact with an even later date to replace it.
      find(self).ifPresent(own -> signOwn(own.endpoint(), contact.writtenMillis() + 1));
    } else {
      contacts.put(contact.replica(), signed);
      updated.add(contact.replica());
    }
  }

  /**
   * Returns messages with the known contacts of this node and of all its peers. The list always has
   * at least one message.
   */
  public List<PeerMessage> allMessages() {
    return messages(contacts.keySet());
  }

  /**
   * Returns the replicas whose updated contacts are due to be gossiped. Each update is returned
   * only once.
   */
  public List<ReplicaId> takeDueUpdates(long nowNanos) {
    List<ReplicaId> due =
        updated.stream()
            .filter(replica -> {
              Long lastNanos = gossipedAtNanos.get(replica);
              return lastNanos == null || nowNanos - lastNanos >= UPDATE_INTERVAL_NANOS_MIN;
            })
            .toList();
    for (ReplicaId replica : due) {
      updated.remove(replica);
      gossipedAtNanos.put(replica, nowNanos);
    }
    return due;
  }

  /** Returns the contacts to save for the next start. */
  public List<SignedContact> snapshot() {
    return List.copyOf(contacts.values());
  }

  /** Packs the known contacts of the given replicas into one or more messages for peers. */
  List<PeerMessage> messages(Collection<ReplicaId> replicas) {
    List<SignedContact> selected =
        replicas.stream()
            .filter(replica -> replica.equals(self) || isPeer.test(replica))
            .flatMap(replica -> Stream.ofNullable(contacts.get(replica)))
            .toList();
    List<PeerMessage> messages = new ArrayList<>();
    int from = 0;
    do {
      int to = Math.min(selected.size(), from + ContactsMessage.CONTACTS_MAX);
      messages.add(new ContactsMessage(selected.subList(from, to)));
      from = to;
    } while (from < selected.size());
    return messages;
  }
}
