package dev.mallard.store.index;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.stake.Hash32;
import dev.mallard.store.kv.StoreException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.tuweni.bytes.Bytes;

/**
 * Finds messages by account or source transaction, without database rows for them. It keeps a
 * 32-bit hash of each searchable field in memory, by arrival number (position in indexing order):
 * 28 bytes for each retained message ([G-4]). A search scans the hashes, and reads only the
 * messages that match. It must check those, because hashes can collide. Thread-safe.
 */
final class Fingerprints {
  // The fields of a message, ordered so that each kind of search compares adjacent ones.
  private static final int TRANSACTION = 0;
  private static final int RECIPIENT = 1;
  private static final int SENDER = 2;
  private static final int TRANSFER_SENDER = 3;
  private static final int TRANSFER_REFUND = 4;
  private static final int TRANSFER_RECIPIENT = 5;
  private static final int TICKET_PREFIX = 6;
  private static final int FIELDS = 7;

  private static final int ABSENT = 0;
  private static final int PAGE_MESSAGES = 256;

  private final RunTable runs;
  private final TreeMap<Long, int[]> pages = new TreeMap<>();
  private final Object loadLock = new Object();
  private boolean isLoaded;
  private long oldest;

  /** Matches the messages that have either of two hashes in a range of fields. */
  record Probe(int firstField, int lastField, int hash, int otherHash) {
    static Probe transaction(Hash32 transaction) {
      int hash = hashOf(transaction.toBytes());
      return new Probe(TRANSACTION, TRANSACTION, hash, hash);
    }

    /** Matches a message's sender, and the accounts of its transfer. */
    static Probe sender(Bytes account) {
      return new Probe(SENDER, TICKET_PREFIX, hashOf(account), hashOf(account));
    }

    /** Matches as {@link #sender} does, and also the account's tickets. */
    static Probe account(Bytes account) {
      return new Probe(
          SENDER, TICKET_PREFIX, hashOf(account), hashOf(TransferAccounts.prefix(account)));
    }

    /** Matches as {@link #account} does, and also a message's recipient. */
    static Probe anyRole(Bytes account) {
      return new Probe(
          RECIPIENT, TICKET_PREFIX, hashOf(account), hashOf(TransferAccounts.prefix(account)));
    }

    private boolean matches(int[] page, int offset) {
      for (int at = offset + firstField; at <= offset + lastField; at++) {
        if (page[at] == hash || page[at] == otherHash) {
          return true;
        }
      }
      return false;
    }
  }

  Fingerprints(RunTable runs) {
    this.runs = runs;
  }

  /**
   * Returns the highest arrival number up to {@code newest} that matches, or 0 if none does. The
   * first call reads the retained messages, so that a restart does not have to.
   */
  long previous(Probe probe, long newest) throws StoreException {
    synchronized (loadLock) {
      if (!isLoaded) {
        runs.scanAll(run -> {
          add(run);
          return true;
        });
        isLoaded = true;
      }
    }
    return scan(probe, newest);
  }

  private synchronized long scan(Probe probe, long newest) {
    for (Map.Entry<Long, int[]> page :
        pages.headMap(newest / PAGE_MESSAGES, true).descendingMap().entrySet()) {
      long start = page.getKey() * PAGE_MESSAGES;
      long low = Math.max(start, oldest);
      for (long arrival = Math.min(newest, start + PAGE_MESSAGES - 1); arrival >= low; arrival--) {
        if (probe.matches(page.getValue(), offset(arrival))) {
          return arrival;
        }
      }
    }
    return 0;
  }

  synchronized void add(MessageRun run) {
    List<MessageRecord> messages = run.messages();
    long end = run.lastArrival() + 1;
    long arrival = Math.max(oldest, run.firstArrival());
    while (arrival < end) {
      int[] page =
          pages.computeIfAbsent(arrival / PAGE_MESSAGES, _ -> new int[PAGE_MESSAGES * FIELDS]);
      for (int at = offset(arrival); at < page.length && arrival < end; at += FIELDS) {
        put(page, at, messages.get((int) (arrival - run.firstArrival())));
        arrival++;
      }
    }
  }

  synchronized void remove(MessageRun run) {
    for (long arrival = run.firstArrival(); arrival <= run.lastArrival(); arrival++) {
      int[] page = pages.get(arrival / PAGE_MESSAGES);
      if (page != null) {
        Arrays.fill(page, offset(arrival), offset(arrival) + FIELDS, ABSENT);
      }
    }
  }

  /** Removes the messages with an arrival number below {@code end}. */
  synchronized void prune(long end) {
    oldest = end;
    pages.headMap(end / PAGE_MESSAGES).clear();
  }

  private static void put(int[] page, int at, MessageRecord message) {
    page[at + SENDER] = hashOf(message.sender());
    page[at + RECIPIENT] = hashOf(message.recipient());
    if (message.sourceTransaction().isPresent()) {
      page[at + TRANSACTION] = hashOf(message.sourceTransaction().get().toBytes());
    }
    if (message.transfer().isPresent()) {
      TokenTransfer transfer = message.transfer().get();
      page[at + TRANSFER_REFUND] = hashOf(transfer.refundTo().toBytes());
      page[at + TRANSFER_RECIPIENT] = hashOf(transfer.recipient().toBytes());
      if (transfer.hasCall()) {
        page[at + TRANSFER_SENDER] = hashOf(transfer.sender().toBytes());
      }
      message
          .ticket()
          .ifPresent(ticket -> page[at + TICKET_PREFIX] = hashOf(TransferAccounts.prefix(ticket)));
    }
  }

  private static int offset(long arrival) {
    return (int) (arrival % PAGE_MESSAGES) * FIELDS;
  }

  private static int hashOf(Bytes field) {
    return hashOf(field.toArrayUnsafe());
  }

  private static int hashOf(byte[] field) {
    CRC32C crc = new CRC32C();
    crc.update(field, 0, field.length);
    int hash = (int) crc.getValue();
    return hash == ABSENT ? 1 : hash;
  }
}
