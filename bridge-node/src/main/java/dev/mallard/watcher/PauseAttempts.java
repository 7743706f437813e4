package dev.mallard.watcher;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.key.Guardian;
import dev.mallard.watcher.route.WatchedRoute;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the transactions that pause a stream's payouts, in the background. Between pauses it checks
 * that the watcher's key could send one.
 */
final class PauseAttempts {
  private static final Logger LOG = LoggerFactory.getLogger(PauseAttempts.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private final WatchContext context;
  private final RsmId chain;
  private final Poller<Guardian, Boolean> attempts;
  private final Poller<Guardian, Boolean> checks;
  private final boolean hasGuardian;
  private final Map<Integer, String> loggedErrors = new ConcurrentHashMap<>();
  private Instant lastAttempt = Instant.EPOCH;
  private int turn;
  private volatile boolean isCoolingDown;

  PauseAttempts(WatchContext context, WatchedStream stream) {
    this(context, stream.id().destination(), stream.destination().size(), stream.guardian());
  }

  /**
   * Creates an instance that pauses a token route's payouts from one source chain, rather than the
   * TokenBridge's.
   */
  PauseAttempts(WatchContext context, RsmId chain, WatchedRoute route) {
    this(context, chain, route.destination().size(), route.key().map(Guardian.class::cast));
  }

  private PauseAttempts(
      WatchContext context, RsmId chain, int endpoints, Optional<Guardian> guardian) {
    this.context = context;
    this.chain = chain;
    this.hasGuardian = guardian.isPresent();
    this.attempts =
        new Poller<>(
            context,
            guardian.map(key -> Collections.nCopies(endpoints, key)).orElse(List.of()),
            TIMEOUT);
    this.checks = new Poller<>(context, guardian.stream().toList(), TIMEOUT);
  }

  /**
   * Starts an attempt to pause through the next endpoint, unless that is busy or the last attempt
   * is recent. It does not wait for an attempt through another endpoint, which may have dropped the
   * transaction. A duplicate is harmless, because the contract refuses a second pause.
   *
   * @param fallsBackToInbox whether to pause the Inbox if the TokenBridge is in its cooldown, the
   *     time after a pause in which it refuses another
   */
  void pause(List<Integer> endpoints, boolean fallsBackToInbox) {
    if (!hasGuardian
        || Duration.between(lastAttempt, context.now()).abs().compareTo(RETRY_INTERVAL) < 0) {
      return;
    }
    int endpoint = endpoints.get(Math.floorMod(turn++, endpoints.size()));
    boolean hasStarted =
        attempts.startOne(
            endpoint,
            guardian -> {
              attempt(guardian, endpoint, fallsBackToInbox);
              return true;
            });
    if (hasStarted) {
      lastAttempt = context.now();
    }
  }

  private void attempt(Guardian guardian, int endpoint, boolean fallsBackToInbox)
      throws IOException {
    try {
      send(guardian, endpoint, fallsBackToInbox);
      loggedErrors.clear();
    } catch (IOException | RuntimeException failure) {
      // A key that serves only token routes is expected to fail here, so nothing is logged. It
      // keeps trying, because it can be made the guardian during an incident.
      if (failure instanceof NotGuardianException && !guardian.isExpectedToPause()) {
        throw failure;
      }
      String error = Printable.of(String.valueOf(failure.getMessage()));
      if (!error.equals(loggedErrors.put(endpoint, error))) {
        LOG.error(
            "The pause on {} through RPC {} failed, and will be retried: {}",
            chainLabel(chain),
            endpoint + 1,
            error);
      }
      throw failure;
    }
  }

  /**
   * Pauses the TokenBridge, or optionally the Inbox if the TokenBridge is in its cooldown after an
   * earlier pause. The cooldown is thrown as a failure either way, because a paused Inbox does not
   * stop the payouts that already wait.
   */
  private void send(Guardian guardian, int endpoint, boolean fallsBackToInbox) throws IOException {
    try {
      guardian.pause(Part.TOKEN_BRIDGE, endpoint);
      isCoolingDown = false;
    } catch (CooldownException cooldown) {
      isCoolingDown = true;
      if (fallsBackToInbox) {
        try {
          guardian.pause(Part.INBOX, endpoint);
        } catch (IOException failure) {
          throw new IOException(cooldown.getMessage() + "; " + failure.getMessage(), failure);
        }
      }
      throw cooldown;
    }
  }

  /**
   * Returns whether the TokenBridge has refused the needed pause because its last pause is too
   * recent.
   */
  boolean isCoolingDown() {
    return isCoolingDown;
  }

  void onNoPauseNeeded() {
    isCoolingDown = false;
  }

  /** Returns why an attempt has failed, if one has. */
  Optional<String> error() {
    return attempts.error();
  }

  /**
   * Checks, once per audit interval, that the key could send a pause. Returns an alert if the last
   * check has failed.
   */
  Optional<Alert> checkReady() {
    checks.start(
        context.settings().auditInterval(),
        guardian -> {
          guardian.requireReady();
          return true;
        });
    if (hasGuardian && checks.results().isEmpty()) {
      return context.findAlert(AlertKind.GUARDIAN, chain, "");
    }
    return checks
        .error()
        .map(error ->
            Alert.at(
                AlertKind.GUARDIAN,
                chain,
                "the watcher could not pause " + chainLabel(chain) + " if it had to: " + error,
                "correct that. A cooldown ends only with time: see \"In a cooldown\" in docs/operate/WATCHER.md."
                    + " If the key is the guardian of only some chains, name those with --at"));
  }
}
