package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.PendingTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.internal.Agreement;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Plans, sends and tracks the groups that the bridge key's account pays for. Thread-safe. */
public final class GroupSender {

  /**
   * The number of rounds for which a group stays valid. It is small, so that a lost group can be
   * replaced soon.
   */
  private static final int VALID_ROUNDS = 10;

  private static final Status EXPIRED = new Status.Lost("the group has expired");

  private final AlgodPool pool;
  private final BridgeApps apps;
  private final BridgeAddress key;
  private final Signer account;
  private final Map<Algod, Long> refreshedRounds = new ConcurrentHashMap<>();
  private volatile @Nullable LongFunction<Optional<CompiledApp>> programs;

  /** The status of a sent group. */
  public sealed interface Status {
    /** The group is in algod's pool. */
    record Pending() implements Status {}

    /** A block includes the group. */
    record Confirmed(long round) implements Status {}

    /** The group has expired, or algod has dropped or refused it. It has cost no fee. */
    record Lost(String reason) implements Status {}
  }

  /** Carries the signer's failure through code that cannot throw a checked exception. */
  private static final class SigningException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SigningException(ChainUnavailableException cause) {
      super(cause.getMessage(), cause);
    }
  }

  public GroupSender(
      AlgodPool pool, BridgeApps apps, BridgeAddress key, NodeContext.Signer signer) {
    this.pool = pool;
    this.apps = apps;
    this.key = key;
    this.account =
        BridgeKeyAccount.signer(
            key,
            text -> {
              try {
                return signer.sign(text);
              } catch (ChainUnavailableException e) {
                throw new SigningException(e);
              }
            });
  }

  public BridgeAddress key() {
    return key;
  }

  public Signer account() {
    return account;
  }

  /** Returns the account's balance above its minimum, in microALGO. */
  public long spendable() throws ChainUnavailableException {
    return pool.call(algod -> algod.account(account.address())).spendable();
  }

  /**
   * Returns whether the transaction pool is congested. It is false only if a quorum of algods agree
   * that the minimum fee is enough.
   */
  boolean isCongested() throws ChainUnavailableException {
    return pool.agreed(signing(algod -> params(algod).feePerByte() > 0), Agreement::ifEqual)
        .orElse(true);
  }

  /**
   * Completes and signs a group that costs at most {@link Fees#GROUP_MAX}. If an assertion of a
   * bridge application fails, the failure's reason is that assertion's message.
   */
  public Plan plan(List<Transaction> calls) throws ChainUnavailableException {
    return plan(calls, ready -> ready);
  }

  /**
   * Plans a group, and applies {@code limits} to each algod's plan. A plan thus fails for exceeding
   * the limits only if it does so at a quorum of algods.
   */
  Plan plan(List<Transaction> calls, Function<Plan.Ready, Plan> limits)
      throws ChainUnavailableException {
    return pool.plan(signing(algod -> limit(plan(algod, calls), limits)));
  }

  private static Plan limit(Plan plan, Function<Plan.Ready, Plan> limits) {
    return switch (plan) {
      case Plan.Failed failed -> failed;
      case Plan.Ready ready when ready.fee() > Fees.GROUP_MAX ->
          new Plan.Failed(
              "the fee of "
                  + Fees.format(ready.fee())
                  + " exceeds the limit of "
                  + Fees.format(Fees.GROUP_MAX));
      case Plan.Ready ready -> limits.apply(ready);
    };
  }

  private static <T> AlgodPool.Request<T> signing(AlgodPool.Request<T> request) {
    return algod -> {
      try {
        return request.to(algod);
      } catch (SigningException e) {
        throw new ChainUnavailableException(String.valueOf(e.getMessage()), e);
      }
    };
  }

  /** Plans a call without effect, to check that algod simulates and that the key signs. */
  boolean canPlan() throws ChainUnavailableException {
    return plan(List.of(apps.inbox().pad(account, 0))) instanceof Plan.Ready;
  }

  /** Puts a group into the pools of a quorum, and returns the reason if all refuse it. */
  public Optional<String> send(SignedGroup group) throws ChainUnavailableException {
    List<Optional<String>> refusals = pool.broadcast(algod -> send(algod, group));
    return refusals.stream().allMatch(Optional::isPresent) ? refusals.getFirst() : Optional.empty();
  }

  /** Returns a sent group's status. If algod has lost the group, it is sent again. */
  public Status status(SignedGroup group) throws ChainUnavailableException {
    return pool.agreed(algod -> status(algod, group), GroupSender::merge)
        .orElseGet(() -> pool.isPast(group.lastValid()) ? EXPIRED : new Status.Pending());
  }

  /**
   * Returns the status on which two algods agree, if any. Two reports of a lost group agree even if
   * they give different reasons.
   */
  private static Optional<Status> merge(Status one, Status other) {
    boolean areLost = one instanceof Status.Lost && other instanceof Status.Lost;
    return areLost || one.equals(other) ? Optional.of(other) : Optional.empty();
  }

  private TransactionParams params(Algod algod) throws AlgodException {
    TransactionParams offered = algod.transactionParams();
    if (offered.feePerByte() > 0
        && !Objects.equals(
            refreshedRounds.put(algod, offered.firstValid()), offered.firstValid())) {
      refreshPrice(algod, offered);
      offered = algod.transactionParams();
    }
    return pinned(offered, offered.firstValid(), offered.firstValid() + VALID_ROUNDS);
  }

  /**
   * Returns algod's parameters with the configured genesis hash in place of algod's, so that a
   * dishonest algod cannot obtain signatures for another network.
   */
  private TransactionParams pinned(TransactionParams offered, long firstValid, long lastValid) {
    return new TransactionParams(
        offered.genesisId(),
        pool.genesisHash(),
        offered.minFee(),
        offered.feePerByte(),
        firstValid,
        lastValid);
  }

  /**
   * Makes algod update its congestion fee, by sending it an expired payment, which costs nothing.
   * Algod computes that fee only when a group arrives, so on an idle network it would report past
   * congestion indefinitely.
   */
  private void refreshPrice(Algod algod, TransactionParams params) throws AlgodException {
    Transaction payment = Transaction.pay(account, account.address(), 0).withFee(params.minFee());
    try {
      algod.send(new Group(List.of(payment), pinned(params, 1, 1)).sign());
    } catch (AlgodException.Rejected | AlgodException.Unreachable expected) {
      // The pool is expected to refuse the payment, because its fee is too low or it has expired.
    }
  }

  private Plan plan(Algod algod, List<Transaction> calls) throws IOException {
    TransactionParams params = params(algod);
    pool.requireCurrent(algod, params.firstValid());
    Plan plan;
    try {
      plan = new BridgeCaller(algod, apps).planner(account).plan(calls, params);
    } catch (AlgodException.Malformed e) {
      // A message's recipient can make the simulation's response exceed the client's limits. That
      // fails only this plan, and must not count as algod's fault, which would stop other calls.
      return new Plan.Failed(String.valueOf(e.getMessage()));
    }
    // Check again, because a slow algod could have used up the group's valid rounds. Groups that
    // expire count towards giving up their entries.
    pool.requireCurrent(algod, params.firstValid());
    return plan instanceof Plan.Failed(String reason)
        ? new Plan.Failed(explain(algod, reason))
        : plan;
  }

  /**
   * Replaces algod's error message by that of the failed assertion, if there is one. The
   * applications' programs never change, so they are looked up only once.
   */
  private String explain(Algod algod, String reason) throws AlgodException {
    if (!BridgeApps.isCheck(reason)) {
      return reason;
    }
    LongFunction<Optional<CompiledApp>> known = programs;
    if (known == null) {
      known = apps.programs(algod.application(apps.outbox().id()));
      programs = known;
    }
    return BridgeApps.explain(reason, known);
  }

  private Status status(Algod algod, SignedGroup group) throws AlgodException {
    try {
      PendingTransaction first = algod.pendingTransaction(group.ids().getFirst());
      if (first.confirmedRound() != 0) {
        return new Status.Confirmed(first.confirmedRound());
      }
      return first.poolError().isEmpty()
          ? new Status.Pending()
          : new Status.Lost(explain(algod, first.poolError()));
    } catch (AlgodException.NotFound unknown) {
      // Check for expiry before sending the group again. A congested pool would refuse an expired
      // group for its low fee, as if it could still run.
      if (algod.status().lastRound() >= group.lastValid()) {
        return EXPIRED;
      }
      return send(algod, group).<Status>map(Status.Lost::new).orElseGet(Status.Pending::new);
    }
  }

  private Optional<String> send(Algod algod, SignedGroup group) throws AlgodException {
    try {
      algod.send(group);
      return Optional.empty();
    } catch (AlgodException.Rejected e) {
      return Optional.of(explain(algod, String.valueOf(e.getMessage())));
    }
  }
}
