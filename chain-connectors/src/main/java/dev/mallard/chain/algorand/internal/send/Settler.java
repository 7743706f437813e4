package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.StoredEntries;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.send.Executions.Candidate;
import dev.mallard.chain.algorand.internal.send.Schedule.Pending;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Gatherers;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the entries of one stream that the Inbox has accepted ([AVM-4]). An entry that still
 * fails after its window, the rounds allowed for its execution, is given up: settled without
 * execution. The settler keeps nothing on disk: the Inbox's record of pending entries and the
 * node's bundles are enough after any restart. One thread calls {@link #settle}.
 *
 * <p>The node gives no entry up while the pool is congested, and settles nothing while it cannot
 * pay for the largest group. An outage of algod or of the signer does not count as a failed try.
 * The entries' windows keep running in all these cases.
 */
public final class Settler {
  private static final Logger LOG = LoggerFactory.getLogger(Settler.class);

  /**
   * The most entries that one group executes. One of its calls adds opcode budget, and one more may
   * be needed for references.
   */
  private static final int EXECUTIONS_MAX = Group.SIZE_MAX - 2;

  /**
   * An entry is given up once this many executions were sent after its time for execution had
   * ended, and no block has included any of them.
   */
  private static final int LATE_SENDS_MAX = 3;

  /**
   * An entry is also given up if planning its execution throws more often than this after its time
   * for execution has ended.
   */
  private static final int LATE_ERRORS_MAX = 3;

  private final BridgeState state;
  private final BlockReader blocks;
  private final GroupSender sender;
  private final StreamId stream;
  private final StoredEntries stored;
  private final IntSupplier turnsAhead;
  private final Executions executions;
  private final Schedule schedule;
  private final Map<Long, Page> pages = new HashMap<>();
  private volatile Range submitted = new Range(0, 0);
  private volatile Optional<SendingProblem> problem = Optional.empty();
  private long scannedCount = -1;
  private long windowRounds;

  /** The round of the last read of the Inbox, if no entry was pending then. */
  private OptionalLong emptyRound = OptionalLong.empty();

  private record Range(long first, long last) {}

  private record Task(Pending pending, Candidate candidate) {}

  /**
   * Creates a settler.
   *
   * @param turnsAhead how many nodes get their turn before this node, for an entry that another
   *     node submitted
   */
  public Settler(
      BridgeState state,
      BlockReader blocks,
      GroupSender sender,
      StreamId stream,
      StoredEntries stored,
      IntSupplier turnsAhead) {
    this.state = state;
    this.blocks = blocks;
    this.sender = sender;
    this.stream = stream;
    this.stored = stored;
    this.turnsAhead = turnsAhead;
    this.schedule = new Schedule(Bytes.wrap(sender.key().toBytes()).getLong(0));
    this.executions = new Executions(sender, state.apps().inbox(), stream.source());
  }

  /** Returns why this node cannot settle entries, if it knows. Never blocks. */
  public Optional<SendingProblem> problem() {
    return problem;
  }

  /**
   * Tries the entries whose time has come. Call it once for each block.
   *
   * @param budget the time after which no further group is planned; the first group of new entries
   *     and the first retry are planned in any case
   */
  public void settle(BlockHead latest, Duration budget) throws IOException {
    if (emptyRound.isPresent()
        && schedule.size() == 0
        && blocks.isQuiet(emptyRound.getAsLong(), latest.ref().number())) {
      return;
    }
    At<SourceBox> read = state.source(stream.source());
    SourceBox inbox = read.value();
    emptyRound = inbox.pending() == 0 ? OptionalLong.of(read.round()) : OptionalLong.empty();
    if (inbox.stoppedRound() != 0 && latest.timestampSeconds() < inbox.pausedUntil()) {
      return;
    }
    long clock = inbox.clock(read.round() + 1);
    if (inbox.count() != scannedCount || inbox.pending() != schedule.size()) {
      scan(inbox, clock);
    }
    List<Pending> firstTries = schedule.firstTries(clock);
    List<Pending> retries = schedule.retries(clock);
    if (schedule.size() == 0) {
      problem = Optional.empty();
    }
    if ((firstTries.isEmpty() && retries.isEmpty()) || !canPay()) {
      return;
    }
    StoredPages store = new StoredPages(stored, stream, inbox);
    List<List<Task>> fresh = groups(tasks(firstTries, store, clock), EXECUTIONS_MAX);
    // An entry that has failed gets a group of its own, so that it cannot make others fail.
    List<List<Task>> again = groups(tasks(retries, store, clock), 1);
    // First tries and retries each have half of the time, so that neither can starve the other.
    long start = System.nanoTime();
    long freshNanos = again.isEmpty() ? budget.toNanos() : budget.toNanos() / 2;
    tryGroups(fresh, clock, () -> System.nanoTime() - start < freshNanos);
    tryGroups(again, clock, () -> System.nanoTime() - start < budget.toNanos());
  }

  /**
   * Records the range of entries that this node is about to submit to the Inbox. The node tries to
   * execute those without waiting for other nodes' turns.
   */
  void onSubmitting(long first, long last) {
    Range before = submitted;
    submitted =
        new Range(
            first <= before.last() + 1 ? Math.min(Math.max(1, before.first()), first) : first,
            last);
  }

  private void scan(SourceBox inbox, long clock) throws ChainUnavailableException {
    List<Long> numbers = inbox.pending() == 0 ? List.of() : state.pages(stream.source());
    Map<Long, Page> found = new HashMap<>();
    for (long number : numbers) {
      state
          .read(reader -> reader.page(stream.source(), number))
          .ifPresent(page -> found.put(number, page.value()));
    }
    Range own = submitted;
    long delay = Schedule.delay(turnsAhead.getAsInt());
    pages.clear();
    pages.putAll(found);
    schedule.retainPages(found.keySet());
    found
        .values()
        .forEach(page ->
            schedule.update(
                page, clock, index -> index >= own.first() && index <= own.last() ? 0 : delay));
    scannedCount = inbox.count();
  }

  /**
   * Returns whether the account can pay for the largest group, and records a problem if not. With
   * less, the node could give up an entry only because it cannot afford the execution.
   */
  private boolean canPay() throws ChainUnavailableException {
    boolean canPay = sender.spendable() >= Fees.GROUP_MAX;
    problem =
        canPay
            ? Optional.empty()
            : Optional.of(
                new SendingProblem(
                    "the account cannot pay for executing pending entries",
                    "send ALGO to " + sender.account().address()));
    return canPay;
  }

  /**
   * Loads the entries from the node's store, and returns them as tasks in index order, so that
   * consecutive entries share a receipt.
   */
  private List<Task> tasks(List<Pending> entries, StoredPages store, long clock)
      throws IOException {
    List<Task> tasks = new ArrayList<>();
    for (Pending entry :
        entries.stream().sorted(Comparator.comparingLong(Pending::index)).toList()) {
      Optional<Candidate> candidate =
          store.find(
              Objects.requireNonNull(pages.get(Page.numberOf(entry.index()))), entry.index());
      if (candidate.isEmpty()) {
        entry.postpone(clock);
      } else if (InboxClient.canShow(candidate.get().entry()) || !entry.isFirstTry()) {
        tasks.add(new Task(entry, candidate.get()));
      } else {
        entry.onTry(clock);
      }
    }
    return tasks;
  }

  /**
   * Splits the tasks into consecutive groups of at most {@code size}, and sorts the groups by
   * {@link Schedule#order}.
   */
  private List<List<Task>> groups(List<Task> tasks, int size) {
    return tasks.stream()
        .gather(Gatherers.windowFixed(size))
        .sorted(Comparator.comparing(group -> group.getFirst().pending(), schedule.order()))
        .toList();
  }

  private void tryGroups(List<List<Task>> groups, long clock, BooleanSupplier hasTime) {
    for (List<Task> group : groups) {
      // The try counts even if it throws. Otherwise the group would be first in every later pass.
      group.forEach(task -> task.pending().onTry(clock));
      long index = group.getFirst().pending().index();
      try {
        execute(group, clock, hasTime);
      } catch (ChainUnavailableException e) {
        LOG.debug(
            "stream {}: entry {} was not tried, will retry: {}", stream, index, e.getMessage());
      } catch (RuntimeException e) {
        LOG.error("stream {}: internal error while trying entry {}", stream, index, e);
      }
      if (!hasTime.getAsBoolean()) {
        return;
      }
    }
  }

  /**
   * Sends the tasks in one group if they pass a simulation together, and otherwise each half on its
   * own. If no time is left for the second half, its entries are retried later, ahead of entries
   * that have failed in a group of their own.
   */
  private void execute(List<Task> tasks, long clock, BooleanSupplier hasTime)
      throws ChainUnavailableException {
    Task first = tasks.getFirst();
    if (tasks.size() == 1) {
      first.pending().onTryAlone();
    }
    if (!InboxClient.canShow(first.candidate().entry())) {
      giveUpUnshown(first, clock);
      return;
    }
    Plan plan = plan(tasks, clock);
    if (plan instanceof Plan.Failed && tasks.size() > 1) {
      execute(tasks.subList(0, tasks.size() / 2), clock, hasTime);
      if (hasTime.getAsBoolean()) {
        execute(tasks.subList(tasks.size() / 2, tasks.size()), clock, hasTime);
      }
      return;
    }
    switch (plan) {
      case Plan.Failed(String reason) -> onFailure(first, reason, clock);
      case Plan.Ready ready -> {
        boolean isHopeless = first.pending().lateSends() >= LATE_SENDS_MAX;
        tasks.forEach(task -> task.pending().postpone(clock));
        sender
            .send(ready.signed())
            .ifPresent(
                reason -> LOG.debug("stream {}: algod refused an execution: {}", stream, reason));
        // This is skipped if the send throws. That says nothing about the entries, so it must not
        // count towards giving them up.
        tasks.forEach(task -> task.pending().onSent(clock));
        // The call that gives up the entry follows its execution in the pool, and so has no effect
        // if that execution succeeds.
        if (isHopeless) {
          onFailure(first, "it passes simulations, but no block includes it", clock);
        }
      }
    }
  }

  /**
   * Plans the tasks' execution. If planning a single entry keeps throwing after its time for
   * execution has ended, this returns a failed plan, so that the entry is given up. An exception
   * counts only if no algod could plan the entry and another call can be planned, because otherwise
   * algod or the signer is at fault.
   */
  private Plan plan(List<Task> tasks, long clock) throws ChainUnavailableException {
    try {
      return executions.plan(List.of(), 0, tasks.stream().map(Task::candidate).toList());
    } catch (ChainUnavailableException | RuntimeException e) {
      Pending first = tasks.getFirst().pending();
      boolean isDisputed = e.getCause() instanceof AlgodPool.DisputedException;
      if (tasks.size() == 1 && !isDisputed && clock > first.due() && sender.canPlan()) {
        if (first.lateErrors() >= LATE_ERRORS_MAX) {
          return new Plan.Failed("its execution cannot be planned: " + e.getMessage());
        }
        first.onLateError(clock);
      }
      throw e;
    }
  }

  private void onFailure(Task task, String reason, long clock) throws ChainUnavailableException {
    LOG.debug("stream {}: entry {} does not execute: {}", stream, task.pending().index(), reason);
    if (clock > task.pending().due()) {
      giveUp(task, reason, clock);
    }
  }

  private void giveUpUnshown(Task task, long clock) throws ChainUnavailableException {
    if (windowRounds == 0) {
      windowRounds = state.read(reader -> reader.globals().settings().windowRounds());
    }
    long due = task.pending().due() + windowRounds;
    if (clock > due) {
      giveUp(task, "its payload is too long for a call", clock);
    } else {
      task.pending().awaitTurnAfter(due + 1);
    }
  }

  private void giveUp(Task task, String cause, long clock) throws ChainUnavailableException {
    // A congested pool could refuse the entry's execution, and still take the smaller group that
    // gives it up. So no entry is given up during congestion.
    if (sender.isCongested()) {
      return;
    }
    long index = task.pending().index();
    switch (executions.planGivingUp(task.candidate())) {
      case Plan.Ready ready -> {
        if (sender.send(ready.signed()).isEmpty()) {
          task.pending().postpone(clock);
          LOG.info("stream {}: giving up entry {} after its window: {}", stream, index, cause);
        }
      }
      case Plan.Failed(String reason) when reason.endsWith("the entry is not pending") -> {}
      case Plan.Failed(String reason) ->
          LOG.warn("stream {}: entry {} cannot be given up, will retry: {}", stream, index, reason);
    }
  }

  /**
   * Finds pending entries in the node's stored bundles. An instance serves one call of {@link
   * Settler#settle}, and caches the entries of the last {@link Page} that it read.
   */
  static final class StoredPages {
    /**
     * The most bundles to read for one {@link Page}. Reading starts at the delivery that created
     * the page, which begins at most one delivery's entries before it, and each bundle has at least
     * one entry.
     */
    private static final int BUNDLES_MAX = Page.ENTRIES + InboxClient.DELIVERY_ENTRIES_MAX;

    private final StoredEntries stored;
    private final StreamId stream;
    private final SourceBox inbox;
    private final Map<Long, OutboxEntry> entries = new HashMap<>();
    private long loadedPage = -1;
    private Bytes pageHashes = Bytes.EMPTY;

    StoredPages(StoredEntries stored, StreamId stream, SourceBox inbox) {
      this.stored = stored;
      this.stream = stream;
      this.inbox = inbox;
    }

    /**
     * Returns an entry, with the hashes of its page if the Inbox may need them as proof. Returns
     * empty while the node lacks a necessary bundle.
     */
    Optional<Candidate> find(Page page, long index) throws IOException {
      if (loadedPage != page.number()) {
        load(page);
      }
      // Another delivery may be accepted before the call runs, and push this entry's hash out of
      // the recent hashes that the Inbox stores.
      boolean mayNeedHashes = inbox.needsPageHashes(index - InboxClient.DELIVERY_ENTRIES_MAX);
      return Optional.ofNullable(entries.get(index))
          .filter(_ -> !pageHashes.isEmpty() || !inbox.needsPageHashes(index))
          .map(entry -> new Candidate(entry, mayNeedHashes ? pageHashes : Bytes.EMPTY));
    }

    private void load(Page page) throws IOException {
      loadedPage = -1;
      entries.clear();
      long first = Math.max(page.firstIndex(), page.base().count() + 1);
      long lastBundle = Math.min(inbox.sequence(), page.base().sequence() + BUNDLES_MAX);
      boolean isPastPage = false;
      for (long sequence = page.base().sequence() + 1;
          sequence <= lastBundle && !isPastPage;
          sequence++) {
        for (OutboxEntry entry : stored.read(stream, sequence)) {
          isPastPage = entry.index() >= page.lastIndex();
          if (entry.index() >= first && entry.index() <= page.lastIndex()) {
            entries.put(entry.index(), entry);
          }
        }
      }
      boolean isComplete = entries.size() == page.lastIndex() - first + 1;
      pageHashes =
          isComplete
              ? page.hashes(index ->
                  new KeccakAccumulator()
                      .entryHash(stream, Objects.requireNonNull(entries.get(index))))
              : Bytes.EMPTY;
      loadedPage = page.number();
    }
  }
}
