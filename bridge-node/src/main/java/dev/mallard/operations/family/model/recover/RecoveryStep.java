package dev.mallard.operations.family.model.recover;

import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One step of the recovery from a forgery.
 *
 * @param chain the chain on which the actor takes it
 * @param remote the stream's other chain
 * @param isOpen whether it is needed now, although its proposal may be in the council's delay
 * @param notBefore when it opens, if only time has to pass
 * @param deadline the time by which it must have executed
 * @param call the contract's function and its arguments, as {@code mallard council call} takes
 *     them; empty if the step is no single call
 * @param proposal the council's open proposal of that call
 * @param lastEntry for a delivery, the index of the last entry to deliver
 */
public record RecoveryStep(
    Action action,
    RsmId chain,
    RsmId remote,
    boolean isOpen,
    Optional<Instant> notBefore,
    Optional<Instant> deadline,
    List<String> call,
    Optional<RecoverySide.Proposal> proposal,
    OptionalLong lastEntry) {

  /** The party that takes a step. */
  public enum Actor {
    GUARDIAN,
    ADMINISTRATOR,
    ANY_ACCOUNT,
    VALIDATORS,
    OPERATOR
  }

  /** The kinds of steps. docs/operate/RECOVERY.md describes them. */
  public enum Action {
    PAUSE(Actor.GUARDIAN),
    PAUSE_INBOX(Actor.GUARDIAN),
    PROLONG(Actor.ADMINISTRATOR),
    SLASH(Actor.ANY_ACCOUNT),
    CANCEL(Actor.ADMINISTRATOR),
    DELIVER(Actor.ANY_ACCOUNT),
    DELAY_REFUNDS(Actor.ADMINISTRATOR),
    LIMIT(Actor.ADMINISTRATOR),
    REPLACE_VALIDATORS(Actor.VALIDATORS),
    START_EPOCH(Actor.VALIDATORS),
    DISMISS(Actor.OPERATOR),
    ANNOUNCE(Actor.ADMINISTRATOR),
    RESUME(Actor.GUARDIAN),
    WAIT(Actor.OPERATOR),
    REANCHOR(Actor.ADMINISTRATOR),
    RENEW(Actor.ADMINISTRATOR),
    UNWIND(Actor.ANY_ACCOUNT),
    MIGRATE(Actor.ADMINISTRATOR);

    private final Actor actor;

    Action(Actor actor) {
      this.actor = actor;
    }

    public Actor actor() {
      return actor;
    }

    /** Returns the name in messages and in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the step only keeps the recovery safe, so that it may run unattended. */
    public boolean isProtective() {
      return this == PROLONG || this == DELIVER;
    }
  }

  /** Returns a step that is due, and has no deadline. */
  public static RecoveryStep of(Action action, RecoverySide side) {
    return new RecoveryStep(
        action,
        side.chain(),
        side.remote(),
        /* isOpen= */ true,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        OptionalLong.empty());
  }

  /** Returns this step with a call, and with the council's proposal of it if there is one. */
  public RecoveryStep calling(List<String> words, RecoverySide side) {
    Optional<RecoverySide.Proposal> open =
        side.proposals().stream()
            .filter(one -> side.councilRoles().contains(action.actor()) && one.call().equals(words))
            .findFirst();
    return new RecoveryStep(
        action, chain, remote, isOpen, notBefore, deadline, words, open, lastEntry);
  }

  /** Returns whether the step can and should be taken now. */
  public boolean isDue() {
    return isOpen && delayEnd().isEmpty();
  }

  /** Returns when the step becomes due, if only time has to pass. */
  public Optional<Instant> dueAt() {
    return Stream.concat(notBefore.stream(), delayEnd().stream()).max(Instant::compareTo);
  }

  private Optional<Instant> delayEnd() {
    return proposal.filter(one -> !one.isReady()).flatMap(RecoverySide.Proposal::readyAt);
  }

  /** Returns this step with a time before which it is not due. */
  public RecoveryStep from(Instant time, Instant now) {
    if (!time.isAfter(now)) {
      return this;
    }
    return new RecoveryStep(
        action,
        chain,
        remote,
        /* isOpen= */ false,
        Optional.of(time),
        deadline,
        call,
        proposal,
        lastEntry);
  }

  /** Returns this step as not due if it must wait for another step. */
  public RecoveryStep blockedIf(boolean isBlocked) {
    return new RecoveryStep(
        action,
        chain,
        remote,
        isOpen && !isBlocked,
        notBefore,
        deadline,
        call,
        proposal,
        lastEntry);
  }

  /** Returns this step with a deadline, or with none. */
  public RecoveryStep by(Optional<Instant> time) {
    return new RecoveryStep(
        action, chain, remote, isOpen, notBefore, time, call, proposal, lastEntry);
  }

  /**
   * Returns this step, which delivers entries of a stream, with the index of the last entry to
   * deliver.
   */
  public RecoveryStep upTo(long index) {
    return new RecoveryStep(
        action, chain, remote, isOpen, notBefore, deadline, call, proposal, OptionalLong.of(index));
  }

  /**
   * Returns whether an unattended run can still execute this step before its deadline: the step is
   * {@linkplain Action#isProtective protective}, the council has approved it, and the council's
   * delay ends early enough.
   *
   * @param margin how long that run may take to notice the delay's end and to execute the step
   */
  public boolean awaitsOnlyTheDelay(Duration margin) {
    return action.isProtective()
        && proposal
            .filter(approved -> !approved.isReady())
            .flatMap(RecoverySide.Proposal::readyAt)
            .filter(ready -> deadline.filter(ready.plus(margin)::isBefore).isPresent())
            .isPresent();
  }
}
