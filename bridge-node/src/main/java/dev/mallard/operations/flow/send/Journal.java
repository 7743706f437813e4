package dev.mallard.operations.flow.send;

import dev.mallard.chain.TimedWait;
import dev.mallard.config.FileErrors;
import java.io.IOException;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The records that one run reads and writes: its own, and those of interrupted runs. */
final class Journal {
  private static final Duration ACCOUNT_TIMEOUT = Duration.ofMinutes(10);

  private final RecordFolder folder;
  private final Invocation invocation;
  private final InstantSource clock;
  private volatile String ownKey;
  private boolean isTakenOver;

  /** The records that this run may change, by their keys. */
  private final Map<String, RunRecord> held = new HashMap<>();

  private final Map<String, FileLock> locks = new HashMap<>();
  private final Set<String> damage = new HashSet<>();
  private boolean isStopped;

  /** Whether this run's record cannot be written, and the user has been warned. */
  private boolean isUnwritable;

  /**
   * The position of a transaction in a record that this run holds: the record's key, and the
   * transaction's index.
   */
  record Place(String key, int index) {}

  Journal(Path root, Invocation invocation, InstantSource clock) {
    this.folder = new RecordFolder(root, clock);
    this.invocation = invocation;
    this.clock = clock;
    this.ownKey = invocation.key().orElseGet(RunRecord::randomKey);
    held.put(
        ownKey,
        new RunRecord(ownKey, RunRecord.digest(invocation.request()), clock.millis(), List.of()));
  }

  /** Locks the user's idempotency key, and loads its record. */
  synchronized void claimKey() throws IOException {
    boolean isLocked;
    try {
      isLocked = lock(ownKey);
    } catch (IOException failure) {
      throw new IOException(
          "--idempotency-key needs a record, but " + unwritable(failure), failure);
    }
    if (!isLocked) {
      throw new IOException(
          "another command is using the idempotency key "
              + ownKey
              + ": repeat this one when it has ended");
    }
    RunRecord found = folder.find(ownKey).orElse(own());
    if (!found.request().equals(own().request())) {
      throw new IOException(
          "the idempotency key "
              + ownKey
              + " was used with other arguments: repeat those, or choose a new key for a new payment");
    }
    held.put(ownKey, found);
  }

  /** Makes an unfinished run's record this run's own. Returns false if that run is alive. */
  synchronized boolean takeOver(String key) throws IOException {
    // The run may also have finished before its record was locked, so it must still be among the
    // unfinished runs.
    if (!adopt(key) || others(_ -> true).stream().noneMatch(run -> run.key().equals(key))) {
      return false;
    }
    held.remove(ownKey);
    ownKey = key;
    isTakenOver = true;
    if (!invocation.isDryRun()) {
      save(new RunRecord(key, own().request(), clock.millis(), own().transactions()));
    }
    return true;
  }

  /**
   * Returns whether this run continues a record that earlier runs may have written, because it has
   * an idempotency key or has taken over an unfinished run. That record then shows what those runs
   * have paid.
   */
  synchronized boolean isContinued() {
    return isTakenOver || invocation.key().isPresent();
  }

  RunRecord own() {
    return get(ownKey);
  }

  synchronized RunRecord get(String key) {
    return Objects.requireNonNull(held.get(key));
  }

  TransactionRecord get(Place place) {
    return get(place.key()).transactions().get(place.index());
  }

  List<Place> places(String key, Predicate<TransactionRecord> condition) {
    return IntStream.range(0, get(key).transactions().size())
        .mapToObj(index -> new Place(key, index))
        .filter(place -> condition.test(get(place)))
        .toList();
  }

  /** Returns the other unfinished runs that have such a transaction. They may still be running. */
  List<RunRecord> others(Predicate<TransactionRecord> condition) {
    return folder.unfinished(this::onDamage).stream()
        .filter(run -> !run.key().equals(ownKey) && run.has(condition))
        .toList();
  }

  List<String> versions(String id) {
    return folder.versions(id, this::onDamage);
  }

  private void onDamage(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    if (damage.add(message)) {
      invocation.user().warn(message);
    }
  }

  boolean hasSeenDamage() {
    return !damage.isEmpty();
  }

  /** Tells the user how to finish this run. */
  synchronized String advice() {
    return isUnwritable
        ? "Look its transactions up before you repeat the command"
        : "Repeat the command to finish it";
  }

  /**
   * Locks and loads another run's record, so that this run may change it. Returns false if that run
   * is still running, or the lock file cannot be written.
   */
  synchronized boolean adopt(String key) throws IOException {
    try {
      if (!lock(key)) {
        return false;
      }
    } catch (IOException readOnly) {
      return false;
    }
    // The record may have changed before it was locked.
    folder.find(key).ifPresent(run -> held.put(key, run));
    return held.containsKey(key);
  }

  synchronized boolean holds(String key) {
    return held.containsKey(key);
  }

  synchronized void release(String key) throws IOException {
    held.remove(key);
    FileLock lock = locks.remove(key);
    if (lock != null) {
      lock.release();
    }
  }

  private synchronized boolean lock(String key) throws IOException {
    if (!locks.containsKey(key)) {
      folder.tryLock(key).ifPresent(lock -> locks.put(key, lock));
    }
    return locks.containsKey(key);
  }

  /** Waits until no other run pays from the account, and returns the name to {@link #release}. */
  String awaitTurn(TransactionPort.Sender sender) throws IOException {
    String name = "account " + sender.network() + " " + sender.address();
    TimedWait wait = new TimedWait(ACCOUNT_TIMEOUT, invocation.user()::tell, clock);
    do {
      try {
        if (lock(name)) {
          return name;
        }
      } catch (IOException unwritable) {
        return name; // Recording the transaction reports it.
      }
    } while (wait.pause("waiting for another command's payment from " + sender.address()));
    throw new IOException("another command is still paying from " + sender.address());
  }

  /**
   * Registers a run as the owner of a transaction's newest id, and returns whether the run may
   * count that transaction as its own. If two runs sign the same content with the same nonce, their
   * transactions have the same id, which must not count as two payments. For a step that is no
   * payment, it does not matter which run has sent it, because only the resulting state counts.
   */
  synchronized boolean claim(RunRecord run, TransactionRecord transaction) throws IOException {
    if (!transaction.sender().hasNonces()) {
      return true;
    }
    boolean isPayment = transaction.kind() == TransactionRecord.Kind.PAYMENT;
    return claim(run, transaction.signed().ids().getLast(), isPayment);
  }

  synchronized boolean claim(RunRecord run, String id, boolean isPayment) throws IOException {
    try {
      String owner =
          invocation.isDryRun() || !holds(run.key())
              ? folder.owner(id).orElse(run.key())
              : folder.claim(id, run);
      return !isPayment || owner.equals(run.key());
    } catch (IOException failure) {
      if (isPayment) {
        throw new IOException(unwritable(failure), failure);
      }
      return true; // Any other step is also sent without a record.
    }
  }

  /**
   * Records new transactions of this run, all or none, and returns the last one's place. They must
   * not be sent if this fails.
   */
  synchronized Place append(List<TransactionRecord> transactions) throws IOException {
    List<TransactionRecord> kept = new ArrayList<>(own().transactions());
    kept.removeIf(old -> !old.counts() && !old.status().isOpen());
    kept.addAll(transactions);
    save(own().with(kept));
    return new Place(ownKey, kept.size() - 1);
  }

  /** Records a change that must be on the disk before anything more is sent. */
  synchronized void put(Place place, TransactionRecord transaction) throws IOException {
    save(changed(place, transaction));
  }

  /** Records a transaction's fate. If that fails, a repeat learns it from the chain. */
  synchronized void settle(Place place, TransactionRecord found) {
    RunRecord run = changed(place, found);
    if (run.equals(held.put(place.key(), run)) || invocation.isDryRun() || isStopped) {
      return;
    }
    try {
      save(run);
    } catch (IOException failure) {
      invocation.user().warn(String.valueOf(failure.getMessage()));
    }
  }

  /**
   * Removes the labels from the transactions that meet a condition, so that no repeated command
   * counts their steps as done.
   */
  synchronized void removeLabels(Predicate<TransactionRecord> condition) {
    for (String key : List.copyOf(held.keySet())) {
      places(key, condition).forEach(place -> settle(place, get(place).withoutLabel()));
    }
  }

  private RunRecord changed(Place place, TransactionRecord transaction) {
    List<TransactionRecord> all = new ArrayList<>(get(place.key()).transactions());
    all.set(place.index(), transaction);
    return get(place.key()).with(all);
  }

  private void save(RunRecord run) throws IOException {
    if (isStopped) {
      throw new IOException("the command was interrupted");
    }
    boolean isOwn = run.key().equals(ownKey);
    try {
      if (!isOwn || !isUnwritable) {
        if (!lock(run.key())) {
          throw new IOException("another command holds the record");
        }
        folder.save(run);
      }
    } catch (IOException failure) {
      // A payment must fail without its record, because only the record keeps it from being made
      // twice.
      if (!isOwn || invocation.isPayment() || invocation.export().isPresent()) {
        throw new IOException(unwritable(failure), failure);
      }
      isUnwritable = true;
      invocation
          .user()
          .warn(
              unwritable(failure)
                  + ". If this command is interrupted, check the account before you repeat it");
    }
    held.put(run.key(), run);
  }

  private String unwritable(IOException failure) {
    return ("transactions cannot be recorded in " + folder.root())
        + (" (" + FileErrors.describe(failure) + ")")
        + ": set MALLARD_STATE_DIR to a writable folder";
  }

  /** Refuses all further changes, and returns the held records. Any thread may call it. */
  synchronized List<RunRecord> stop() {
    isStopped = true;
    return List.copyOf(held.values());
  }

  /**
   * Returns whether this urgent run has recorded a successor for every transaction that an earlier
   * run left pending, so that the earlier record can be deleted. A watcher retries its pause
   * indefinitely, and must not keep a record of each attempt.
   */
  private boolean isReplaced(RunRecord earlier) {
    return invocation.isUrgent()
        && invocation.export().isEmpty()
        && !earlier.key().equals(ownKey)
        && earlier.request().equals(own().request())
        && !earlier.has(old -> old.counts() || (old.status().isOpen() && !hasSuccessor(old)));
  }

  private boolean hasSuccessor(TransactionRecord old) {
    return own()
        .has(next ->
            next.status().isOpen()
                && next.sender().equals(old.sender())
                && next.step().equals(old.step())
                && (!old.sender().hasNonces()
                    || next.signed().ids().containsAll(old.signed().ids())
                    || (old.status() == TransactionRecord.Status.MISSING
                        && next.signed().slot() == old.signed().slot())));
  }

  /** Retires the held records that are finished, and releases all locks. */
  synchronized void close(Predicate<RunRecord> isFinished) {
    try (folder) {
      if (isStopped || invocation.isDryRun() || locks.isEmpty() || isUnwritable) {
        return;
      }
      for (RunRecord run :
          held.values().stream().filter(isFinished.or(this::isReplaced)).toList()) {
        if (run.transactions().isEmpty()) {
          continue; // A file with its key, if there is one, was refused and must stay.
        }
        if (invocation.isPayment()) {
          folder.archive(run);
        } else {
          folder.delete(run);
        }
      }
      folder.prune();
    } catch (IOException failure) {
      invocation.user().warn(unwritable(failure));
    }
  }
}
