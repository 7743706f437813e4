package dev.mallard.watcher.key;

import dev.mallard.keys.AccountKey;
import dev.mallard.keys.RekeyedAccount;
import dev.mallard.keys.RemoteKey;
import dev.mallard.keys.WalletAccount;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.operations.flow.send.UrgentQueue;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the watcher's transactions on one chain: pauses, and confirmations of token routes'
 * payouts. They all share one account's nonces. At most one confirmation is in flight, and a pause
 * interrupts it and takes its nonce. Each attempt connects to the chain again, because the nonce
 * and the fee rules change while a watcher runs. Thread-safe; calls block.
 */
public final class ChainKey {
  private static final Logger LOG = LoggerFactory.getLogger(ChainKey.class);

  /**
   * After an attempt has left a pause pending, no confirmation is sent for this long, so that the
   * next attempt can use the pause's nonce.
   */
  private static final Duration PAUSE_RETRY_TIME = Duration.ofMinutes(1);

  /**
   * The most immediate attempts to send one pause, when other pauses of this key keep taking its
   * nonce.
   */
  private static final int PAUSE_RUNS_MAX = 8;

  private final UrgentQueue pauses = new UrgentQueue(InstantSource.system());
  private final AccountKey key;
  private final List<ChainDescriptor> endpoints;
  private final Path confirmations;

  /**
   * Lets one confirmation run at a time. It is fair, so that a flood of payouts in one token route
   * does not starve another route.
   */
  private final Semaphore turn = new Semaphore(1, /* fair= */ true);

  /** The running attempts to pause a route, oldest first. */
  private final List<Attempt> routePauses = new CopyOnWriteArrayList<>();

  private Optional<Executor> confirming = Optional.empty();
  private int pausesInFlight;
  private Instant reservedUntil = Instant.EPOCH;

  /**
   * Whether the mempool may hold this key's confirmation of payouts, or a token route's pause that
   * an earlier process sent.
   */
  private boolean mayHaveRouteTransaction;

  /**
   * Creates the key without an RPC request.
   *
   * @param endpoints a copy of the chain file for each RPC endpoint
   * @param confirmations the folder of the confirmations' transaction records
   */
  public ChainKey(AccountKey key, List<ChainDescriptor> endpoints, Path confirmations) {
    this.key = key;
    this.endpoints = List.copyOf(endpoints);
    this.confirmations = confirmations;
    this.mayHaveRouteTransaction = Files.isDirectory(confirmations);
  }

  /**
   * One attempt to pause a token route. It is compared by identity, because the attempts through
   * different endpoints have the same request string.
   */
  private static final class Attempt {
    final String request;

    Attempt(String request) {
      this.request = request;
    }
  }

  private static final class Unattended implements Invocation.User {
    @Override
    public void tell(String line) {
      LOG.info("{}", line.strip());
    }

    @Override
    public void warn(String warning) {
      LOG.warn("{}", warning);
    }

    @Override
    public boolean confirms(String question) {
      return true;
    }
  }

  /** Returns whether an EVM address is this key's. */
  public boolean is(BridgeAddress account) {
    try {
      return key.evmAddress().equals(account);
    } catch (IOException none) {
      return false;
    }
  }

  /** Records that an earlier process may have left a token route's pause in the mempool. */
  public synchronized void onEarlierRoutePause() {
    mayHaveRouteTransaction = true;
  }

  /** Sends a pause of the TokenBridge or the Inbox, ahead of all transactions for routes. */
  void pause(String request, Path records, int endpoint, IoFunction<Planner, Plan> planning)
      throws IOException {
    pause(request, records, endpoint, planning, /* hasPriority= */ true);
  }

  /** Sends a route's pause, behind the other pauses and ahead of any confirmation. */
  void pauseRoute(String request, Path records, int endpoint, IoFunction<Planner, Plan> planning)
      throws IOException {
    Attempt attempt = new Attempt(request);
    routePauses.add(attempt);
    try {
      pause(request, records, endpoint, planning, /* hasPriority= */ false);
    } finally {
      routePauses.remove(attempt);
    }
  }

  /**
   * Counts the running pauses of token routes that began before the given one. The account's
   * balance must pay for these too.
   */
  long countRoutePausesBefore(String request) {
    return routePauses.stream()
        .map(attempt -> attempt.request)
        .takeWhile(other -> !other.equals(request))
        .distinct()
        .count();
  }

  private void pause(
      String request,
      Path records,
      int endpoint,
      IoFunction<Planner, Plan> planning,
      boolean hasPriority)
      throws IOException {
    for (int run = 1; ; run++) {
      UrgentQueue.Ticket ticket = pauses.join(request, endpoint, hasPriority);
      Path folder = records.resolve("rpc-" + (endpoint + 1));
      Invocation invocation = invocation(request, /* isUrgent= */ true);
      boolean hasSucceeded = false;
      try (Executor executor = new Executor(folder, invocation, InstantSource.system(), ticket);
          Chains chains = new Chains(Access.COMMAND, executor.earlierRuns())) {
        // Plan first, and only then interrupt confirmations. A pause that the contract would
        // refuse, as when its last pause is too recent, must not hold them up.
        sendPause(executor, planning.apply(chains.open(endpoints.get(endpoint)).as(key)));
        hasSucceeded = true;
        return;
      } catch (IOException failure) {
        if (!ticket.wasDisplaced() || run == PAUSE_RUNS_MAX) {
          throw failure;
        }
      } finally {
        ticket.leave(hasSucceeded);
      }
    }
  }

  /** Sends a pause as {@code mallard pause} does. */
  private void sendPause(Executor executor, Plan plan) throws IOException {
    boolean takesNonce = !plan.steps().isEmpty();
    if (beginPause(takesNonce)) {
      executor.skipGrace();
    }
    boolean isMined = false;
    try {
      execute(executor, plan);
      isMined = takesNonce;
    } catch (IOException failure) {
      if (plan.blocksPayer(failure)) {
        onPausePending();
      }
      throw failure;
    } finally {
      endPause(isMined);
    }
  }

  /**
   * Registers a pause as in flight, and interrupts the running confirmation if the pause needs a
   * nonce. Returns whether a token route's transaction may be pending, which the pause must then
   * replace without waiting.
   */
  private synchronized boolean beginPause(boolean takesNonce) {
    pausesInFlight++;
    if (takesNonce) {
      confirming.ifPresent(Executor::interrupt);
    }
    return takesNonce && mayHaveRouteTransaction;
  }

  private synchronized void onPausePending() {
    reservedUntil = InstantSource.system().instant().plus(PAUSE_RETRY_TIME);
  }

  private synchronized void endPause(boolean isMined) {
    pausesInFlight--;
    mayHaveRouteTransaction &= !isMined;
  }

  /**
   * Returns an object that uses this key, as the chain's administrator, to prolong the pause of the
   * payouts from a remote chain.
   */
  public Administrator asAdministrator(RsmId remote) {
    return endpoint -> {
      try (Chains chains = new Chains(Access.COMMAND)) {
        if (chains.open(endpoints.get(endpoint)).as(key).prolongPause(remote).steps().isEmpty()) {
          return true;
        }
      }
      // Prolonging a pause is not urgent, since days remain. It therefore has the low priority of a
      // confirmation of payouts.
      return confirm(endpoint, new CompletableFuture<>(), planner -> planner.prolongPause(remote));
    };
  }

  /**
   * Sends a confirmation of a token route's payouts, and stops trying once {@code stop} completes.
   * Returns false if nothing was sent, because a pause needed the nonce.
   */
  boolean confirm(int endpoint, CompletionStage<?> stop, IoFunction<Planner, Plan> planning)
      throws IOException {
    try {
      turn.acquire();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    Invocation invocation = invocation("mallard watch confirm", /* isUrgent= */ false);
    boolean isMined = false;
    try (Executor executor = new Executor(confirmations, invocation, InstantSource.system());
        Chains chains = new Chains(Access.COMMAND, executor.earlierRuns())) {
      var _ = stop.thenRun(executor::interrupt);
      if (beginConfirmation(executor)) {
        execute(executor, planning.apply(chains.open(endpoints.get(endpoint)).as(key)));
        isMined = true;
      }
      return isMined;
    } finally {
      endConfirmation(isMined);
      turn.release();
    }
  }

  private synchronized boolean beginConfirmation(Executor executor) {
    boolean isFree = pausesInFlight == 0 && InstantSource.system().instant().isAfter(reservedUntil);
    if (isFree) {
      confirming = Optional.of(executor);
      mayHaveRouteTransaction = true;
    }
    return isFree;
  }

  private synchronized void endConfirmation(boolean isMined) {
    confirming = Optional.empty();
    mayHaveRouteTransaction &= !isMined;
  }

  private static Invocation invocation(String request, boolean isUrgent) {
    return new Invocation(
        request,
        /* isPayment= */ false,
        isUrgent,
        Optional.empty(),
        /* isDryRun= */ false,
        new Unattended());
  }

  private static void execute(Executor executor, Plan plan) throws IOException {
    if (executor.executeUnattended(List.of(plan)) instanceof Execution.Skipped(String reason)) {
      throw new IOException(reason);
    }
    executor.markComplete();
  }

  /**
   * Fails with the reason unless an endpoint shows that the account could send a plan now. It signs
   * nothing.
   */
  void requireReady(StuckNonceCheck nonces, IoFunction<Planner, Plan> planning, long furtherGas)
      throws IOException {
    requireSigner(key);
    Set<String> problems = new LinkedHashSet<>();
    for (ChainDescriptor file : endpoints) {
      try (Chains chains = new Chains(Access.COMMAND)) {
        Plan plan = planning.apply(chains.open(file).as(key));
        Optional<String> stuck = nonces.check(plan.payer());
        if (stuck.isPresent()) {
          problems.add(stuck.get() + ", which a pause would have to outbid");
          break; // Another endpoint may not show it, although the block producers hold it.
        }
        // The plan will run at an unknown later time, perhaps after a hard fork has raised gas
        // costs. So require funds for those costs, not only for today's estimate.
        long usual = plan.steps().stream().mapToLong(Step::cost).sum();
        requireFunds(plan.payer(), plan.payer().reserve(usual + furtherGas));
        return;
      } catch (IOException refused) {
        problems.add(String.valueOf(refused.getMessage()));
      }
    }
    throw new IOException(String.join("; ", problems));
  }

  /** Fails unless the payer can afford a cost, in the unit of {@link Plan#cost}. */
  static void requireFunds(Plan.Payer payer, long cost) throws IOException {
    Plan.Estimate estimate = payer.estimate(BigInteger.valueOf(cost), BigInteger.ZERO);
    if (estimate.balance().compareTo(estimate.cost()) < 0) {
      throw new IOException(
          "account "
              + estimate.payer()
              + " has "
              + estimate.currency().balance(estimate.balance())
              + ", and needs "
              + estimate.currency().estimate(estimate.cost())
              + (estimate.mayIncludeDeposits() ? " above its minimum balance" : ""));
    }
  }

  /** Returns whether an endpoint shows that the key is the TokenBridge's guardian. */
  boolean guardsTokenBridge(RsmId source) {
    for (ChainDescriptor file : endpoints) {
      try (Chains chains = new Chains(Access.COMMAND)) {
        Plan _ =
            chains
                .open(file)
                .as(key)
                .setPaused(
                    Part.TOKEN_BRIDGE, BigInteger.valueOf(source.value()), /* pauses= */ true);
        return true;
      } catch (CooldownException cooldown) {
        return true;
      } catch (IOException notShown) {
        LOG.debug("The key is not known to be the guardian", notShown);
      }
    }
    return false;
  }

  /**
   * Fails unless the key's remote signer or wallet is available. It asks for no signature, which
   * would prompt a wallet's user at every check.
   */
  private void requireSigner(AccountKey account) throws IOException {
    switch (account) {
      case RemoteKey remote -> remote.requireListed();
      case WalletAccount wallets ->
          wallets.on(endpoints.getFirst().id().value()).requireReachable();
      case RekeyedAccount rekeyed -> requireSigner(rekeyed.authorizer());
      default -> {}
    }
  }
}
