package dev.mallard.operations.algorand.validator;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;
import static dev.mallard.operations.algorand.client.AlgorandAccounts.withinSupply;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.Candidate;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandTexts;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.validator.BondPlan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;

/** Plans an owner's calls of the StakeRegistry application for one bridge key. */
public record AlgorandMembership(AlgorandChain chain, AlgorandWallet owner, BridgeAddress key)
    implements RegistryPlanner {
  /** An estimate of a group's fee in microALGO, with the calls that add budget to it. */
  private static final long FEE = 10_000;

  /**
   * Matches algod's refusals of a group that has passed its simulation, but conflicts with another.
   */
  private static final Pattern POOL_CONFLICT =
      Pattern.compile("TransactionPool[.]Remember|overlapping lease|already in ledger");

  /** The time to wait for a competing group, which is about ten rounds. */
  private static final Duration POOL_TIMEOUT = Duration.ofSeconds(30);

  /** Returns the registry's minimum bond. */
  public static BigInteger bondMin(AlgorandChain chain) throws IOException {
    return BigInteger.valueOf(Math.max(1, chain.reader().globals().settings().rules().bondMin()));
  }

  @Override
  public void requireUnused(BridgeAddress candidate, Consumer<String> progress) {
    // There is nothing to check: attestations name their Outbox, so those for another deployment
    // cannot get the key slashed here.
  }

  @Override
  public boolean hasUnrecordedLoss() {
    return false;
  }

  @Override
  public Plan planKeyRotation(AccountKey next, EarlierRuns earlier) throws IOException {
    throw new IOException(AlgorandTexts.NO_KEY_ROTATION);
  }

  @Override
  public BondPlan bondPlan(EpochOutlook outlook, BigInteger bond) throws IOException {
    Optional<Bond> held = bond();
    requireJoinable(held, withinSupply(bond), outlook.epoch());
    return BondPlan.of(
        outlook,
        outlook.member(key).orElseThrow(),
        bond,
        bondMin(chain),
        rules().validatorsMax(),
        held.map(Bond::leftFrom).orElse(0L));
  }

  @Override
  public Plan planJoin(BridgeSigner signer, Endpoint endpoint, BigInteger bond) throws IOException {
    long target = withinSupply(bond);
    long epoch = epoch();
    Optional<Bond> found = bond();
    requireJoinable(found, target, epoch);
    if (found.isEmpty()) {
      return plan(register(signer, endpoint, target, 0));
    }
    Bond held = found.get();
    Step move =
        step(
            "set the node's endpoint in the registry to " + endpoint,
            0,
            () -> requireBond().endpoint().equals(endpoint.toString()),
            List.of(registry().updateEndpoint(owner.signer(), key, endpoint.toString())));
    if (epoch > 0 || held.isListed()) {
      return plan(addStake(held, Math.max(target, held.stake()), epoch), move);
    }
    // Before the first epoch, a key that is not admitted cannot add stake, but can withdraw at
    // once. So a larger bond is made by withdrawing and registering again.
    return target <= held.stake()
        ? plan(move)
        : plan(withdraw(held), register(signer, endpoint, target, held.stake() + Deposits.BOND));
  }

  /** Throws if the key cannot become a candidate with a total bond of {@code target}. */
  private void requireJoinable(Optional<Bond> held, long target, long epoch) throws IOException {
    if (epoch == 0 || held.filter(Bond::isListed).isPresent()) {
      return;
    }
    if (held.isPresent() && held.get().leftFrom() == 0) {
      throw new IOException(
          key.toHex()
              + " was not admitted to the first epoch: run `mallard validator withdraw`, and join"
              + " again");
    }
    if (held.isPresent() && held.get().leftFrom() <= epoch) {
      throw new IOException(
          key.toHex()
              + " left in an earlier epoch, so its bond cannot return: run `mallard validator"
              + " withdraw`, not before "
              + Instant.ofEpochSecond(held.get().freeAt())
              + ", and join again; or join now with a new key from `mallard init --dir FOLDER`");
    }
    List<Candidate> candidates = RegistrySnapshot.readCandidates(chain);
    long lowest = candidates.stream().mapToLong(Candidate::stake).min().orElse(0);
    if (candidates.size() >= rules().validatorsMax()
        && Math.max(target, held.map(Bond::stake).orElse(0L)) <= lowest) {
      throw new IOException(
          ("all " + candidates.size() + " places are taken: --bond must exceed the lowest bond, ")
              + algo(lowest));
    }
  }

  /** Returns the step that registers the key, after earlier steps have paid back {@code refund}. */
  private Step register(BridgeSigner signer, Endpoint endpoint, long stake, long refund) {
    Bytes proof = signer.sign(registry().keyProofText(chain.id(), owner.address(), key)).compact();
    return step(
        ("register " + key.toHex() + " at " + endpoint + ", and bond " + algo(stake))
            + (" with a refundable deposit of " + algo(Deposits.BOND)),
        stake + Deposits.BOND - refund,
        () -> bond().filter(held -> held.stake() >= stake).isPresent(),
        registry().register(owner.signer(), key, stake, endpoint.toString(), proof));
  }

  private Step addStake(Bond before, long target, long epoch) {
    long missing = target - before.stake();
    List<Transaction> calls = new ArrayList<>(registry().addStake(owner.signer(), key, missing));
    if (missing > 0) {
      // An interrupted command's group may still be in the pool. Both groups get the same lease, so
      // that only one of them adds the stake.
      Transaction leased =
          calls
              .getFirst()
              .withLease(
                  "MallardBond",
                  Bytes.ofUnsignedLong(registry().id()),
                  Bytes.wrap(key.toBytes()),
                  Bytes.ofUnsignedLong(epoch),
                  Bytes.ofUnsignedLong(before.stake()));
      calls.set(0, leased);
    }
    Step step =
        resumable(
            (before.isListed() ? "update the stake of " : "rejoin with ")
                + key.toHex()
                + (missing == 0 ? "" : ", and bond " + algo(missing)),
            missing,
            () -> bond().filter(held -> held.isListed() && held.stake() >= target).isPresent(),
            affordable(calls)
                .after(() -> {
                  if (requireBond().stake() != before.stake()) {
                    throw new IOException("the bond has changed meanwhile: repeat the command");
                  }
                }));
    // The Algorand lease changes with the epoch, so it cannot stop a second payment in a later
    // epoch. The step therefore also gets a label, by which a repeated command finds the first
    // payment in its records.
    return missing > 0 ? step.labelled("bond " + key.toHex()) : step;
  }

  @Override
  public Plan planFunding(BridgeAddress funded, BigInteger balance) throws IOException {
    long target = withinSupply(balance);
    Address address = BridgeKeyAccount.address(funded);
    long missing = target - chain.reader().account(address).amount();
    if (missing <= 0) {
      return plan();
    }
    if (target <= Deposits.ACCOUNT) {
      throw new IOException(
          "--fund must exceed " + algo(Deposits.ACCOUNT) + ", which an account cannot spend");
    }
    if (address.equals(owner.address())) {
      throw new IOException(
          "--fund: --key is the bridge key itself; fund " + address + " from another account");
    }
    Plan funding =
        plan(
            resumable(
                "send " + algo(missing) + " to " + address + ", which pays for deliveries",
                missing,
                () -> chain.reader().account(address).amount() >= target,
                Work.later(() -> fund(funded, target, missing))));
    // The step is recorded under a label, because the account's balance does not show whether an
    // earlier run has paid: a running node spends the funds.
    return owner.history().once(funding, List.of("fund " + address));
  }

  /**
   * Tops up an account. An interrupted command's payment may have arrived since planning, or may
   * still be in the pool: the lease allows one payment for each starting balance.
   */
  private Work fund(BridgeAddress funded, long target, long paymentMax) throws IOException {
    Address address = BridgeKeyAccount.address(funded);
    long balance = chain.reader().account(address).amount();
    if (balance >= target) {
      return Work.none();
    }
    long payment = Math.min(paymentMax, target - balance);
    return affordable(
        List.of(
            Transaction.pay(owner.signer(), address, payment)
                .withLease(
                    "MallardFund", Bytes.wrap(funded.toBytes()), Bytes.ofUnsignedLong(balance))));
  }

  @Override
  public Plan planLeave() throws IOException {
    Bond held = requireBond();
    Step resign =
        step(
            "remove " + key.toHex() + " from the next epoch",
            0,
            () -> bond().filter(Bond::isListed).isEmpty(),
            List.of(registry().resign(owner.signer(), key)));
    if (epoch() == 0) {
      // Before the first epoch, also withdraw the bond, because the administrator could still admit
      // the key while the bond exists.
      return plan(resign, withdraw(held));
    }
    return held.isListed()
        ? plan(resign)
        : plan(
            step(
                "shorten the unbonding period of " + key.toHex(),
                0,
                () -> !canShortenUnbonding(),
                List.of(registry().shortenUnbonding(owner.signer(), key))));
  }

  private boolean canShortenUnbonding() throws IOException {
    EpochOutlook outlook = RegistrySnapshot.read(chain, Optional.of(key)).outlook(Optional.of(key));
    return outlook.member(key).flatMap(outlook::shortenedUnbonding).isPresent();
  }

  @Override
  public Plan planWithdrawal() throws IOException {
    return bond().map(held -> plan(withdraw(held))).orElseGet(this::plan);
  }

  private Step withdraw(Bond held) {
    return step(
        "withdraw the bond of " + key.toHex() + ": " + algo(held.stake()) + " and its deposit",
        0,
        () -> bond().isEmpty(),
        List.of(registry().withdraw(owner.signer(), key)));
  }

  /** Reads the key's bond, and throws if this owner cannot change it. */
  private Optional<Bond> bond() throws IOException {
    Optional<Bond> bond = chain.reader().bond(key).map(At::value);
    if (bond.filter(Bond::isSlashed).isPresent()) {
      throw new IOException(
          key.toHex()
              + " was slashed and tombstoned (permanently excluded) because it attested to a"
              + " message that its chain never sent: make a new key with `mallard init`");
    }
    if (bond.isPresent() && !bond.get().owner().equals(owner.address())) {
      throw new IOException(
          "account "
              + bond.get().owner()
              + " has registered this bridge key: give its key with --key, and --account if it is rekeyed, or use --export");
    }
    return bond;
  }

  private Bond requireBond() throws IOException {
    String message = key.toHex() + " is not a validator of " + chain.file().label();
    return bond()
        .orElseThrow(
            () -> new IOException(message + ": `mallard validator status` lists the validators"));
  }

  private Step step(String description, long payment, Step.Check isDone, List<Transaction> calls) {
    return resumable(description, payment, isDone, affordable(calls));
  }

  /**
   * Returns a step that also succeeds if an interrupted command's group completes it. While algod's
   * pool holds that earlier group, it refuses the new one, so the step then waits for the earlier
   * group's effect.
   */
  private static Step resumable(String description, long payment, Step.Check isDone, Work work) {
    Work once =
        work.orElse(failure -> {
          boolean hasCompetitor =
              POOL_CONFLICT.matcher(String.valueOf(failure.getMessage())).find();
          TimedWait wait =
              new TimedWait(
                  hasCompetitor ? POOL_TIMEOUT : Duration.ZERO, _ -> {}, InstantSource.system());
          while (!isDone.holds()) {
            if (!wait.pause(description)) {
              throw failure;
            }
          }
          return Work.none();
        });
    return new Step(description, FEE, isDone, once).sending(payment);
  }

  /**
   * Returns a group that checks the balance just before it is sent. A command checks the cost of
   * each of its plans separately, so an earlier plan may have used the funds.
   */
  private Work affordable(List<Transaction> calls) {
    return owner.group(chain.apps(), calls).after(() -> requireFunds(calls));
  }

  private void requireFunds(List<Transaction> calls) throws IOException {
    long payment = calls.stream().mapToLong(Transaction::balanceNeeded).sum();
    long spendable = owner.spendable();
    if (spendable <= payment) {
      throw new IOException(
          ("account " + owner.address() + " can spend " + algo(spendable) + " and needs about ")
              + (algo(payment + FEE) + ": send it some, and repeat the command"));
    }
  }

  private Plan plan(Step... steps) {
    return owner.plan(chain.id().toString(), List.of(steps));
  }

  private long epoch() throws IOException {
    return RegistrySnapshot.readState(chain).value().epoch();
  }

  private RegistryRules rules() throws IOException {
    return chain.reader().globals().settings().rules();
  }

  private RegistryClient registry() {
    return chain.apps().registry();
  }
}
