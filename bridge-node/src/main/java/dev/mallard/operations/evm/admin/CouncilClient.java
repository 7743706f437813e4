package dev.mallard.operations.evm.admin;

import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.contracts.Council;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Percent;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.web3j.abi.datatypes.Address;
import org.web3j.utils.Numeric;

/**
 * A client of the Council contract, through which a chain's validators act as its administrator. It
 * plans the hand-over from the deployer, and reads, proposes, approves and executes proposals.
 */
public final class CouncilClient {
  private static final BigDecimal PERCENT = BigDecimal.valueOf(100);
  private static final String HAND_OVER =
      "this account gives up its role as administrator to the council, and cannot take it back;"
          + " connecting chains, adding tokens, setting prices and rate limits, appointing the"
          + " guardian and recovery then need more than 2/3 of the stake and a timelock";

  private final DeployedChain deployment;
  private final CouncilReader council;

  private CouncilClient(DeployedChain deployment, CouncilReader council) {
    this.deployment = deployment;
    this.council = council;
  }

  /**
   * The state of a council proposal.
   *
   * @param text the call in the command-line syntax of {@link CouncilCall}
   * @param invocation the decoded call; empty if it is not a known one
   * @param approved the percentage of the current stake that has approved
   * @param quorum the percentage of the current stake that must approve
   * @param readyAt the time from which the proposal may be executed; empty while it lacks approvals
   * @param isReady whether that time has come
   * @param isOver whether the proposal has expired
   * @param isMade whether the proposal has been executed
   */
  public record Proposal(
      long id,
      String text,
      Optional<CouncilCall.Invocation> invocation,
      CallNotes notes,
      Share approved,
      Share quorum,
      Optional<Instant> readyAt,
      boolean isReady,
      boolean isOver,
      boolean isMade) {
    /** Returns whether the proposal sets the price of messages to the chain. */
    public boolean setsPriceTo(RsmId destination) {
      return invocation.filter(known -> known.setsPriceTo(destination)).isPresent();
    }

    /** Returns the call's text, followed by its amounts in tokens. */
    public String description() {
      return text + notes.amounts();
    }
  }

  /** A part of the validators' total stake. */
  public record Share(BigInteger stake, BigInteger total) {
    /** Returns the percentage for JSON reports, rounded down to one decimal. */
    public BigDecimal percent() {
      return new BigDecimal(stake)
          .multiply(PERCENT)
          .divide(new BigDecimal(total), 1, RoundingMode.DOWN);
    }

    @Override
    public String toString() {
      return Percent.of(stake, total);
    }
  }

  /**
   * Returns a client of the council that administers a chain.
   *
   * @throws IOException if the administrator is not a council
   */
  public static CouncilClient open(DeployedChain deployment) throws IOException {
    String admin = deployment.read(deployment.outboxReader().admin()).toHex();
    return at(deployment, admin)
        .orElseThrow(() ->
            new IOException(
                "account "
                    + admin
                    + " administers "
                    + deployment.file().label()
                    + " alone: with its key, `mallard council call` makes a call, and"
                    + " `mallard connect --hand-over` transfers the role to the validators"));
  }

  /**
   * Returns a client of the council at an administrator's address, or empty if the administrator is
   * not a council.
   */
  public static Optional<CouncilClient> at(DeployedChain deployment, String admin)
      throws IOException {
    return deployment.council(admin).map(council -> new CouncilClient(deployment, council));
  }

  /**
   * Plans the irreversible transfer of the administrator role from the deployer to a council of the
   * validators. If an earlier run has handed a contract to a council, that council is reused.
   */
  public static Plan handOver(WritableChain deployment) throws IOException {
    Map<String, GuardedReader> administered = deployment.guardedReaders().reversed();
    // The Council's address depends on the nonce that deploys it. Until a contract has the Council
    // as administrator, only an interrupted run's transaction record shows that nonce.
    String label = "council of " + deployment.file().registry().toHex();
    BigInteger nonce =
        deployment
            .wallet()
            .history()
            .executed(label)
            .map(earlier -> BigInteger.valueOf(earlier.signed().slot()))
            .orElse(deployment.wallet().nonce());
    BridgeAddress council = deployment.wallet().contractAt(nonce);
    for (GuardedReader contract : administered.values()) {
      BridgeAddress currentAdmin = deployment.read(contract.admin());
      Optional<CouncilReader> earlier = deployment.council(currentAdmin.toHex());
      if (earlier.isPresent()) {
        requireReleasedCode(deployment, currentAdmin.toHex());
        requireVoting(deployment, earlier.get());
        council = currentAdmin;
      }
    }
    String councilAddress = council.toHex();
    Duration timelock =
        Duration.ofSeconds(
            deployment.read(deployment.registryReader().epochSecondsMin()).longValueExact());
    String effect =
        (HAND_OVER + " of " + RuleText.duration(timelock))
            + ("; the TokenBridge's guardian remains "
                + deployment.read(deployment.bridgeReader().guardian()).toHex());
    String code = creationCode(deployment.version());
    Address registry = new Address(deployment.file().registry().toHex());
    Work deploy = deployment.wallet().creation("Council", code, List.of(registry));
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
                "deploy the Council at " + councilAddress,
                () -> deployment.chain().hasCode(councilAddress),
                deploy)
            .labelled(label));
    administered.forEach((name, contract) ->
        steps.add(
            new Step(
                    "let the validators administer the " + name,
                    () -> isSame(deployment.read(contract.admin()).toHex(), councilAddress),
                    deployment.transaction(
                        EncodedCall.toBridge(
                            contract.contract(), guarded -> guarded.setAdmin(councilAddress))))
                .permanent(effect)));
    return deployment.plan(steps);
  }

  private static void requireVoting(DeployedChain deployment, CouncilReader council)
      throws IOException {
    if (!deployment.version().has(ContractsFeature.STAKE_LIMITS)
        && deployment.readIfImplemented(council.support(1)).isEmpty()) {
      throw new IOException(
          "the Council at "
              + council.contract().toHex()
              + " cannot count votes on these version 1 contracts, so no further role is handed to it:"
              + " move to new contracts, as docs/operate/UPGRADING.md describes");
    }
  }

  /**
   * Returns whether an address holds a released Council contract with the registry's timelock. Any
   * contract can return the registry's address as a Council does, so only its code shows that the
   * validators control it.
   */
  static boolean hasReleasedCode(DeployedChain deployment, String address) throws IOException {
    BigInteger timelock = deployment.read(deployment.registryReader().epochSecondsMin());
    return ContractBuild.identify(deployment.chain().code(address), "Council").stream()
        .anyMatch(code -> new BigInteger(code.encode("delaySeconds"), 16).equals(timelock));
  }

  private static void requireReleasedCode(DeployedChain deployment, String address)
      throws IOException {
    if (!hasReleasedCode(deployment, address)) {
      throw new IOException(
          "the administrator "
              + address
              + " is not the Council of a release that this program knows, or has another timelock than the registry, so no further role is handed to it:"
              + " upgrade Mallard, or review its source and timelock and use `mallard role set`");
    }
  }

  /**
   * Returns the creation code of a Council that suits the contracts' version. Version 1 gets the
   * Council of release 0.1.0, because later Councils ask the registry for slashed keys, which a
   * version 1 registry cannot report.
   */
  private static String creationCode(ContractsVersion version) throws IOException {
    return version.has(ContractsFeature.STAKE_LIMITS)
        ? Council.BINARY
        : ContractBuild.find(new Compilation("0.1.0", "prague"), "Council")
            .orElseThrow()
            .creation();
  }

  /** Returns the proposals that have not expired, newest first; see {@link #floodWarning}. */
  public List<Proposal> proposals() throws IOException {
    List<Proposal> all = new ArrayList<>();
    for (long id : selection().ids(Optional.empty())) {
      Proposal next = proposal(id);
      if (next.isOver()) {
        break;
      }
      all.add(next);
    }
    return all;
  }

  /**
   * A proposal that is neither executed nor expired.
   *
   * @param isApproved whether a quorum has approved it, which starts the timelock
   */
  public record Pending(
      long id, CouncilCall.Invocation invocation, boolean isApproved, Instant closesAt) {}

  /** Returns the pending proposals of the calls that a filter accepts, oldest first. */
  public List<Pending> pending(Predicate<CouncilCall.Invocation> filter) throws IOException {
    return pending(filter, Optional.empty());
  }

  /**
   * Like {@link #pending(Predicate)}, but also finds the proposals that {@code voter} has approved
   * when the council has too many proposals to read them all.
   */
  public List<Pending> pending(
      Predicate<CouncilCall.Invocation> filter, Optional<BridgeAddress> voter) throws IOException {
    BigInteger now = now();
    List<Pending> pending = new ArrayList<>();
    for (long id : selection().ids(voter)) {
      CouncilReader.Proposal stored = deployment.read(council.proposal(id));
      if (stored.closesAt().compareTo(now) < 0) {
        break;
      }
      Optional<CouncilCall.Invocation> invocation =
          CouncilCall.read(
              CouncilCall.nameOf(deployment.file(), stored.target().toHex()),
              stored.data().toArray());
      if (!stored.isMade() && invocation.filter(filter).isPresent()) {
        pending.add(
            new Pending(
                id,
                invocation.get(),
                stored.readyAt().signum() > 0,
                ChainTime.instant(stored.closesAt())));
      }
    }
    return pending.reversed();
  }

  /** Returns a sentence for the user if there are too many proposals to read all of them. */
  public Optional<String> floodWarning() throws IOException {
    return selection().isFlooded()
        ? Optional.of(
            ("The council has over " + ProposalSelection.PROPOSALS_MAX + " unexpired proposals.")
                + " Only those with a quorum and each validator's newest approvals are listed.")
        : Optional.empty();
  }

  private ProposalSelection selection() throws IOException {
    return new ProposalSelection(deployment, council, now());
  }

  /** Returns the timelock: how long an approved proposal must wait before it can be executed. */
  public Duration delay() throws IOException {
    return Duration.ofSeconds(deployment.read(council.delaySeconds()).longValueExact());
  }

  /**
   * Finds a proposal for the call that is neither executed nor expired. Among several, returns the
   * oldest approved one or, if none is approved, the oldest.
   */
  Optional<Proposal> find(CouncilCall call, String data) throws IOException {
    Optional<Pending> best =
        pending(known -> known.call().equals(call) && known.data().equals(data)).stream()
            .min(Comparator.comparing(one -> !one.isApproved()));
    return best.isPresent() ? Optional.of(proposal(best.get().id())) : Optional.empty();
  }

  /** Reads the proposal with the given id. */
  public Proposal proposal(long id) throws IOException {
    if (id < 1 || id > deployment.read(council.count())) {
      throw new IOException("there is no proposal " + id + ": see `mallard council show`");
    }
    CouncilReader.Proposal stored = deployment.read(council.proposal(id));
    var support = deployment.read(council.support(id));
    BigInteger total = totalStake();
    BigInteger now = now();
    String contract = CouncilCall.nameOf(deployment.file(), stored.target().toHex());
    return new Proposal(
        id,
        CouncilCall.describe(contract, stored.data().toArray()),
        CouncilCall.read(contract, stored.data().toArray()),
        CallNotes.read(deployment, contract, stored.data().toArray()),
        new Share(support.stake(), total),
        new Share(support.needed(), total),
        stored.readyAt().signum() == 0
            ? Optional.empty()
            : Optional.of(Instant.ofEpochSecond(stored.readyAt().longValueExact())),
        stored.readyAt().signum() > 0 && stored.readyAt().compareTo(now) <= 0,
        stored.closesAt().compareTo(now) < 0,
        stored.isMade());
  }

  /**
   * Returns the chain's current time in epoch seconds, normally the newest block's timestamp. On a
   * chain that produces no empty blocks that timestamp may be old, so the wall clock is used if it
   * is later.
   */
  private BigInteger now() throws IOException {
    return deployment.chain().profile().hasEmptyBlocks().orElse(true)
        ? ChainTime.newest(deployment.chain())
        : ChainTime.now(deployment.chain());
  }

  private BigInteger totalStake() throws IOException {
    return validators().stream()
        .map(ValidatorSet.Member::stake)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private List<ValidatorSet.Member> validators() throws IOException {
    return deployment
        .read(
            deployment.registryReader().table(deployment.read(deployment.registryReader().epoch())))
        .members();
  }

  /**
   * Returns the bridge keys of the current validators that approve a proposal, each with its
   * percentage of the stake.
   */
  public Map<String, Share> approvers(long id) throws IOException {
    BigInteger total = totalStake();
    Map<String, Share> approvers = new LinkedHashMap<>();
    for (ValidatorSet.Member validator : validators()) {
      if (deployment.read(council.agrees(id, validator.key()))) {
        approvers.put(validator.key().toHex(), new Share(validator.stake(), total));
      }
    }
    return approvers;
  }

  /**
   * Verifies a proposal's arguments against the state of the chains; a call to an unknown function
   * is not checked. In particular, a validator set in the proposal must be the remote chain's real
   * set. Approvers see only the chain id, and a proposer that substituted its own keys could forge
   * any message from that chain.
   *
   * @throws IOException if the validator set differs, or another check of {@link AdminCalls} fails
   */
  public void verifyProposal(long id, AdminCalls calls) throws IOException {
    CouncilReader.Proposal stored = deployment.read(council.proposal(id));
    String contract = CouncilCall.nameOf(deployment.file(), stored.target().toHex());
    Optional<CouncilCall> call = CouncilCall.bySelector(contract, stored.data().toArray());
    if (call.isEmpty()) {
      return;
    }
    CouncilCall.Invocation invocation =
        CouncilCall.read(contract, stored.data().toArray())
            .orElseThrow(() ->
                new IOException(
                    "proposal "
                        + id
                        + " calls "
                        + call.get().name()
                        + " with arguments that cannot be checked. Do not approve it"));
    calls.verify(invocation, "proposal " + id, /* isByCouncil= */ true);
  }

  /**
   * Plans a proposal, which also counts as the proposer's approval. The step's description warns if
   * the call would revert now.
   */
  public Plan planProposal(Wallet validator, CouncilCall call, String data) throws IOException {
    requireValidator(validator);
    String target = call.target(deployment.file());
    String revertNote =
        deployment
            .chain()
            .revertReason(council.contract().toHex(), target, data)
            .map(why -> ", which would fail now: " + why)
            .orElse("");
    byte[] bytes = Numeric.hexStringToByteArray(data);
    CallNotes notes = CallNotes.readForPlan(deployment, call.contract(), bytes);
    String description =
        "propose " + CouncilCall.describe(call.contract(), bytes) + notes.amounts() + revertNote;
    long count = deployment.read(council.count());
    Step.Check isProposed =
        () -> {
          OptionalLong id = findApproved(validator, target, bytes, count);
          id.ifPresent(number ->
              validator.chain().report("the council has recorded it as proposal " + number));
          return id.isPresent();
        };
    // The council does not refuse a duplicate proposal. So if another transaction takes the
    // proposal's nonce, the proposal is sent again only once that other transaction is final.
    Work work =
        validator.confirmedTransaction(
            EncodedCall.toCouncil(council.contract(), contract -> contract.propose(target, bytes)),
            Contention.AWAIT_FINALITY,
            isProposed);
    String label = "propose " + target + " " + data;
    // The account's transaction history recognizes a repeated step by its label only for an hour,
    // and only if the transaction's receipt is available. This check therefore also looks for the
    // open proposal on chain.
    Step.Check isProposedEarlier =
        () ->
            validator.history().newest(label).filter(one -> !one.status().isOpen()).isPresent()
                && isOpen(findApproved(validator, target, bytes, 0));
    Step step = new Step(description, 600_000, isProposedEarlier, work, notes.permanentEffects());
    return validator.plan(List.of(validator.history().once(step, label)));
  }

  /**
   * Finds the newest proposal of the given call that the validator has approved, among the
   * proposals with an id above {@code after}.
   */
  private OptionalLong findApproved(Wallet validator, String target, byte[] data, long after)
      throws IOException {
    for (long id : selection().ids(Optional.empty())) {
      if (id <= after) {
        break;
      }
      CouncilReader.Proposal stored = deployment.read(council.proposal(id));
      if (isSame(stored.target().toHex(), target)
          && Arrays.equals(stored.data().toArray(), data)
          && deployment.read(council.agrees(id, validator.account()))) {
        return OptionalLong.of(id);
      }
    }
    return OptionalLong.empty();
  }

  private boolean isOpen(OptionalLong id) throws IOException {
    if (id.isEmpty()) {
      return false;
    }
    CouncilReader.Proposal stored = deployment.read(council.proposal(id.getAsLong()));
    return !stored.isMade() && stored.closesAt().compareTo(now()) >= 0;
  }

  /**
   * Plans a validator's approval of a proposal or, if {@code isAgreed} is false, the withdrawal of
   * that approval.
   */
  public Plan planApproval(Wallet validator, long id, boolean isAgreed) throws IOException {
    if (isAgreed) {
      requireValidator(validator);
    }
    Proposal proposal = proposal(id);
    String description =
        (isAgreed ? "approve " : "withdraw the approval of ") + proposal.description();
    List<String> effects = isAgreed ? permanentEffects(id) : List.of();
    Step.Check isDone = () -> deployment.read(council.agrees(id, validator.account())) == isAgreed;
    Work work =
        validator.confirmedTransaction(
            EncodedCall.toCouncil(
                council.contract(), contract -> contract.approve(BigInteger.valueOf(id), isAgreed)),
            Contention.REPEATABLE,
            isDone);
    return validator.plan(List.of(new Step(description, 400_000, isDone, work, effects)));
  }

  private List<String> permanentEffects(long id) throws IOException {
    CouncilReader.Proposal stored = deployment.read(council.proposal(id));
    String contract = CouncilCall.nameOf(deployment.file(), stored.target().toHex());
    return CallNotes.readForPlan(deployment, contract, stored.data().toArray()).permanentEffects();
  }

  /** Returns a proposal's call, if it is a known one and has been executed. */
  public Optional<CouncilCall.Invocation> executedCall(long id) throws IOException {
    CouncilReader.Proposal stored = deployment.read(council.proposal(id));
    return stored.isMade()
        ? CouncilCall.read(
            CouncilCall.nameOf(deployment.file(), stored.target().toHex()), stored.data().toArray())
        : Optional.empty();
  }

  /** Returns whether the wallet has the bridge key of a current validator. */
  public boolean isValidator(Wallet wallet) throws IOException {
    return deployment.read(deployment.registryReader().isActive(wallet.account()));
  }

  private void requireValidator(Wallet wallet) throws IOException {
    if (!isValidator(wallet)) {
      throw new IOException(
          wallet.address()
              + " is not an active validator: give a validator's bridge key with --key");
    }
  }

  /** Plans the execution of an approved proposal whose delay has passed. */
  public Plan planExecution(Wallet payer, long id) throws IOException {
    Proposal proposal = proposal(id);
    Step.Check isMade = () -> deployment.read(council.proposal(id)).isMade();
    Step execute =
        new Step(
            "execute " + proposal.description(),
            1_500_000,
            isMade,
            payer.confirmedTransaction(
                EncodedCall.toCouncil(
                    council.contract(), contract -> contract.make(BigInteger.valueOf(id))),
                Contention.REPEATABLE,
                isMade),
            permanentEffects(id));
    Step block = ChainTime.planBlockAt(payer, deployment.read(council.proposal(id)).readyAt());
    return payer.plan(List.of(block, execute));
  }
}
