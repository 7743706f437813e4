package dev.mallard.algorand.pause;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.family.chain.Step;
import dev.mallard.family.pause.PauseSwitch;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The Inbox's switch for one remote chain, which the Outbox and the TokenBridge also obey. Resuming
 * also ends the administrator's hold of payouts, as on EVM chains.
 */
record AlgorandPauseSwitch(
    AlgorandChain chain, AlgorandWallet wallet, RsmId other, Consumer<Step> plan)
    implements PauseSwitch {
  // These two must match pauses.py.
  private static final long REST_TIMES = 9;
  private static final long PAUSE_SECONDS_COUNTED = 3_600;

  /** The call, its inner call, and two calls that add references or budget. */
  private static final int TRANSACTIONS = 4;

  /** Returns the time from which the Inbox accepts another pause. All times are in seconds. */
  private static long nextPauseAt(long pausedAt, long pausedUntil) {
    return pausedUntil + REST_TIMES * Math.max(pausedUntil - pausedAt, PAUSE_SECONDS_COUNTED);
  }

  @Override
  public long remote() {
    return other.value();
  }

  @Override
  public boolean isPaused() throws IOException {
    return isTrafficPaused() || isHeld();
  }

  @Override
  public boolean holdsPayouts() {
    return true;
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

  @Override
  public String state() throws IOException {
    return ("The traffic of chain " + chain.id() + " with chain " + other)
        + (isTrafficPaused()
            ? " is paused until " + Instant.ofEpochSecond(source().pausedUntil()) + "."
            : " is not paused.")
        + (isHeld() ? " Payouts are held until " + Instant.ofEpochSecond(holdEnd()) + "." : "");
  }

  @Override
  public Optional<String> describeOtherGuardian(boolean pauses) throws IOException {
    Address guardian = chain.reader().globals().settings().guardian();
    return guardian.equals(wallet.address())
        ? Optional.empty()
        : Optional.of(
            "the guardian of chain "
                + chain.id()
                + " is "
                + guardian
                + ": give its keystore with --key, and --account if it is rekeyed");
  }

  @Override
  public void addPause() throws IOException {
    if (isTrafficPaused()) {
      return;
    }
    SourceBox last = source();
    long allowed = nextPauseAt(last.pausedAt(), last.pausedUntil());
    if (now() < allowed) {
      throw new IOException(
          ("chain " + chain.id() + " cannot be paused for chain " + other)
              + (" before " + Instant.ofEpochSecond(allowed) + ": the last pause is too recent"));
    }
    add(
        "pause all traffic with chain "
            + other
            + ": no transfer or message is sent, delivered or paid out",
        this::isTrafficPaused,
        chain.apps().inbox().pause(wallet.signer(), other));
  }

  @Override
  public void addResume() throws IOException {
    if (isTrafficPaused()) {
      add(
          "resume all traffic with chain " + other,
          () -> !isTrafficPaused(),
          chain.apps().inbox().resume(wallet.signer(), other));
    }
    if (isHeld()) {
      add(
          "end the administrator's hold of payouts from chain " + other,
          () -> !isHeld(),
          chain.tokens().client().endHold(wallet.signer(), other));
    }
  }

  private void add(String description, Step.Check isDone, Transaction call) throws IOException {
    long cost = TRANSACTIONS * chain.algod().transactionParams().minFee();
    plan.accept(
        new Step(
            description,
            cost,
            isDone,
            () -> {
              // The state may have changed while the user read the plan.
              if (!isDone.holds()) {
                wallet.execute(chain.apps(), List.of(call));
              }
            }));
  }

  private SourceBox source() throws IOException {
    return chain
        .reader()
        .source(other)
        .orElseThrow(() -> new IOException("it is not connected to chain " + other))
        .value();
  }

  private long now() throws IOException {
    return chain.time().getEpochSecond();
  }
}
