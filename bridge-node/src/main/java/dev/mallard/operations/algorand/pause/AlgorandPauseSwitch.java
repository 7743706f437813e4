package dev.mallard.operations.algorand.pause;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The Inbox's pause switch for one remote chain, which the Outbox and the TokenBridge also obey.
 * Resuming also ends the administrator's hold, which stops only payouts, so that the bridge runs
 * fully again, as on EVM chains.
 */
public record AlgorandPauseSwitch(AlgorandChain chain, RsmId other) {
  // After a pause, the guardian must wait nine times its length, counted as at least an hour,
  // before the next. Both numbers must match pauses.py.
  private static final long REST_TIMES = 9;
  private static final long PAUSE_SECONDS_COUNTED = 3_600;

  /**
   * The transactions that a pause or its end pays fees for: the call, its inner call, and two calls
   * that add references or opcode budget.
   */
  private static final int TRANSACTIONS = 4;

  /** Returns the time from which the Inbox accepts another pause. All times are in seconds. */
  private static long nextPauseAt(long pausedAt, long pausedUntil) {
    return pausedUntil + REST_TIMES * Math.max(pausedUntil - pausedAt, PAUSE_SECONDS_COUNTED);
  }

  private boolean isTrafficPaused() throws IOException {
    return source().pausedUntil() > now();
  }

  private boolean isHeld() throws IOException {
    return holdEnd() > now();
  }

  private long holdEnd() throws IOException {
    return chain.reader().stream(other).map(box -> box.value().holdEnd()).orElse(0L);
  }

  public Pause read() throws IOException {
    Instant pauseEnd = Instant.ofEpochSecond(source().pausedUntil());
    Instant holdEnd = Instant.ofEpochSecond(holdEnd());
    Instant now = chain.time();
    return new Pause(
        now.isBefore(pauseEnd),
        Optional.of(pauseEnd).filter(now::isBefore),
        Optional.of(holdEnd).filter(now::isBefore));
  }

  /** Plans the start or the end of a pause. */
  public Plan plan(AlgorandWallet wallet, boolean pauses) throws IOException {
    Address guardian = chain.reader().globals().settings().guardian();
    if (!guardian.equals(wallet.address())) {
      throw new NotGuardianException(
          "the guardian of "
              + chain.file().label()
              + " is "
              + guardian
              + ": give its keystore with --key, and --account if it is rekeyed, or use --export");
    }
    return wallet.plan(chain.id().toString(), pauses ? planPause(wallet) : planResume(wallet));
  }

  private List<Step> planPause(AlgorandWallet wallet) throws IOException {
    if (isTrafficPaused()) {
      return List.of();
    }
    SourceBox last = source();
    long allowed = nextPauseAt(last.pausedAt(), last.pausedUntil());
    if (now() < allowed) {
      throw new CooldownException(
          (chain.file().label() + " cannot be paused for " + chainLabel(other))
              + (" before " + Instant.ofEpochSecond(allowed) + ": the last pause is too recent"));
    }
    return List.of(
        step(
            wallet,
            "pause all traffic with "
                + chainLabel(other)
                + ": no transfer or message is sent, delivered or paid out",
            this::isTrafficPaused,
            chain.apps().inbox().pause(wallet.signer(), other)));
  }

  private List<Step> planResume(AlgorandWallet wallet) throws IOException {
    List<Step> steps = new ArrayList<>();
    if (isTrafficPaused()) {
      steps.add(
          step(
              wallet,
              "resume all traffic with " + chainLabel(other),
              () -> !isTrafficPaused(),
              chain.apps().inbox().resume(wallet.signer(), other)));
    }
    if (isHeld()) {
      steps.add(
          step(
              wallet,
              "end the administrator's hold of payouts from " + chainLabel(other),
              () -> !isHeld(),
              chain.tokens().client().endHold(wallet.signer(), other)));
    }
    return steps;
  }

  private Step step(AlgorandWallet wallet, String description, Step.Check isDone, Transaction call)
      throws IOException {
    long cost = TRANSACTIONS * chain.params().minFee();
    // Check again just before sending, because the state may have changed while the user read the
    // plan.
    return new Step(
        description, cost, isDone, wallet.group(chain.apps(), List.of(call)).unless(isDone));
  }

  private SourceBox source() throws IOException {
    return chain
        .reader()
        .source(other)
        .orElseThrow(() -> new IOException("it is not connected to " + chainLabel(other)))
        .value();
  }

  private long now() throws IOException {
    return chain.time().getEpochSecond();
  }
}
