package dev.mallard.operations.flow.send;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Divides one account's nonces among the urgent runs of a process, which would otherwise outbid or
 * wait for one another. They take consecutive nonces, so that one block can include them all. A run
 * with priority never waits for a run without priority, and takes that run's nonce instead.
 * Thread-safe.
 */
public final class UrgentQueue {
  /**
   * How long a run waits for another run to sign and broadcast, so that it can then take the next
   * nonce.
   */
  static final Duration HANDOVER = Duration.ofSeconds(2);

  private final InstantSource clock;

  /** The runs in progress, and each request's last failed run that has sent a transaction. */
  private final List<Ticket> tickets = new ArrayList<>();

  /**
   * A counter that numbers the runs' choices of nonces and their broadcasts, so that their order is
   * known.
   */
  private long events;

  public UrgentQueue(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Adds a run, which must {@link Ticket#leave} in the end.
   *
   * @param request is the same for all attempts at one action
   * @param endpoint identifies the RPC endpoint through which the run sends
   */
  public synchronized Ticket join(String request, int endpoint, boolean hasPriority) {
    tickets.add(new Ticket(request, endpoint, hasPriority));
    return tickets.getLast();
  }

  /** One run's place in the queue. */
  public final class Ticket {
    private final String request;
    private final int endpoint;
    private final boolean hasPriority;
    private long nonce = -1;
    private long chosenEvent;

    /**
     * The value of {@link #events} at this run's first broadcast with its nonce; zero before that
     * broadcast.
     */
    private long sentEvent;

    private Instant changedAt = clock.instant();
    private boolean isActive = true;
    private boolean wasDisplaced;

    /** Whether a run with a lower nonce has ended, and so may have left that nonce unused. */
    private boolean hasLostPredecessor;

    private Ticket(String request, int endpoint, boolean hasPriority) {
      this.request = request;
      this.endpoint = endpoint;
      this.hasPriority = hasPriority;
    }

    /**
     * Takes the lowest unmined nonce that this run need not leave to another run. Returns empty if
     * this run must wait.
     *
     * @param overdue the nonce below which other programs' transactions may be replaced
     * @param mustChoose whether the run has waited long enough
     */
    OptionalLong choose(Backlog backlog, long overdue, boolean mustChoose) {
      synchronized (UrgentQueue.this) {
        long next = backlog.first();
        while (isKept(next, backlog, mustChoose)) {
          next++;
        }
        if (!mustChoose && mustWait(next, backlog, overdue)) {
          return OptionalLong.empty();
        }
        claim(next);
        chosenEvent = ++events;
        return OptionalLong.of(next);
      }
    }

    private boolean isKept(long slot, Backlog backlog, boolean mustChoose) {
      return othersAt(slot)
          .filter(this::yieldsTo)
          .anyMatch(other -> isPooled(other, backlog) || (mustChoose && isOutrankedBy(other)));
    }

    /**
     * Returns whether another run's transaction has reached this run's endpoint. Only then may this
     * run take a later nonce, because a gap in the nonces would block it.
     */
    private boolean isPooled(Ticket other, Backlog backlog) {
      // An endpoint can hide its pool, or have several backends. A transaction that was sent
      // through the same endpoint a while ago therefore counts as pooled, even if it is not shown.
      boolean isHidden = other.isActive && other.endpoint == endpoint && other.isOlder(HANDOVER);
      return other.sentEvent > 0 && (other.nonce < backlog.end() || isHidden);
    }

    private boolean mustWait(long slot, Backlog backlog, long overdue) {
      boolean isPriorityComing =
          tickets.stream()
              .anyMatch(
                  other -> isOutrankedBy(other) && other.nonce < 0 && !other.isOlder(HANDOVER));
      boolean isBeingSent =
          othersAt(slot)
              .filter(other -> other.isActive && yieldsTo(other))
              .anyMatch(other -> isOutrankedBy(other) || !other.isOlder(HANDOVER));
      if (isPriorityComing || isBeingSent) {
        return true;
      }
      // Another attempt at the same action, through another endpoint, may have this nonce and be
      // about to succeed.
      boolean isOwn =
          tickets.stream()
              .anyMatch(other ->
                  !other.equals(this)
                      && other.isActive
                      && other.nonce == slot
                      && other.request.equals(request));
      return slot < backlog.end()
          && othersAt(slot).findAny().isEmpty()
          && (isOwn || slot >= overdue);
    }

    /**
     * Returns whether this run must leave a nonce to another run's transaction. An active run keeps
     * its nonce, unless only this run has priority. A failed run no longer raises its fees, so its
     * transaction keeps the nonce only briefly, and only if it has priority over this run.
     */
    private boolean yieldsTo(Ticket other) {
      return other.isActive
          ? other.hasPriority || !hasPriority
          : other.hasPriority && !hasPriority && !other.isOlder(Tracker.STUCK_AGE);
    }

    private boolean isOutrankedBy(Ticket other) {
      return other.isActive && other.hasPriority && !hasPriority;
    }

    private Stream<Ticket> othersAt(long slot) {
      return tickets.stream()
          .filter(other -> other.nonce == slot && !other.request.equals(request));
    }

    private boolean isOlder(Duration age) {
      return Duration.between(changedAt, clock.instant()).abs().compareTo(age) >= 0;
    }

    private void claim(long slot) {
      nonce = slot;
      sentEvent = 0;
      changedAt = clock.instant();
    }

    /**
     * Returns whether this run may broadcast with a nonce. It may not if a run with priority has
     * chosen that nonce, or another run has broadcast with it since this run's choice.
     */
    boolean maySend(long slot) {
      synchronized (UrgentQueue.this) {
        if (othersAt(slot)
            .filter(this::yieldsTo)
            .anyMatch(other -> isOutrankedBy(other) || other.sentEvent > chosenEvent)) {
          wasDisplaced = true;
          claim(-1);
          return false;
        }
        if (slot != nonce || sentEvent == 0) {
          claim(slot);
          sentEvent = ++events;
        }
        return true;
      }
    }

    /** Returns whether the run should check for a gap below its nonce. */
    boolean mayBeBehindGap() {
      synchronized (UrgentQueue.this) {
        return hasLostPredecessor;
      }
    }

    /**
     * Gives up the run's nonce, and returns true, if a lower one is unused and no run has it.
     *
     * @param firstFree the lowest nonce for which the run's endpoint shows no transaction
     */
    boolean giveUpIfBehind(long firstFree) {
      synchronized (UrgentQueue.this) {
        boolean isStranded =
            firstFree < nonce
                && tickets.stream().noneMatch(other -> other.isActive && other.nonce == firstFree);
        wasDisplaced |= isStranded;
        return isStranded;
      }
    }

    /** Returns whether the run has had to give up its nonce, and so should be repeated at once. */
    public boolean wasDisplaced() {
      synchronized (UrgentQueue.this) {
        return wasDisplaced;
      }
    }

    /**
     * Ends the run. The queue remembers a failed one's transaction, which a pool may still hold.
     */
    public void leave(boolean hasSucceeded) {
      synchronized (UrgentQueue.this) {
        isActive = false;
        changedAt = clock.instant();
        boolean mayBePending = !hasSucceeded && sentEvent > 0;
        tickets.remove(this);
        tickets.forEach(other -> other.hasLostPredecessor |= nonce >= 0 && other.nonce > nonce);
        if (hasSucceeded || mayBePending) {
          tickets.removeIf(other -> !other.isActive && other.request.equals(request));
        }
        if (mayBePending) {
          tickets.add(this);
        }
      }
    }
  }
}
