package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.askAddress;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFunction;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.web3j.abi.datatypes.Address;
import org.web3j.utils.Numeric;

/**
 * The validators of a chain as its administrator: how they take the place of the one who deployed
 * the contracts, and what they decide from then on.
 */
public final class CouncilClient {
  private static final BigDecimal PERCENT = BigDecimal.valueOf(100);

  private final DeployedChain on;
  private final Council council;

  private CouncilClient(DeployedChain on, Council council) {
    this.on = on;
    this.council = council;
  }

  /**
   * Something that was proposed.
   *
   * @param text as people write it: see {@link CouncilCall}
   * @param agreed percent of the present stake
   * @param needed percent of the present stake
   * @param readyAt when it may be carried out; empty as long as too few agree
   * @param isReady whether that time has come
   * @param isOver whether it was proposed too long ago
   */
  public record Proposal(
      long id,
      String text,
      BigDecimal agreed,
      BigDecimal needed,
      Optional<Instant> readyAt,
      boolean isReady,
      boolean isOver,
      boolean isMade) {}

  /**
   * The council that administers a chain.
   *
   * @throws IOException if a single account does
   */
  public static CouncilClient open(DeployedChain on) throws IOException {
    String admin = ask(on.outbox().admin());
    return at(on, admin)
        .orElseThrow(() ->
            new IOException(
                "account "
                    + admin
                    + " administers chain "
                    + on.id()
                    + " alone: with its key, `mallard council call` makes a call, and"
                    + " `mallard connect --hand-over` lets the validators do it"));
  }

  /** The council at an administrator's address; empty if that is something else. */
  static Optional<CouncilClient> at(DeployedChain on, String admin) throws IOException {
    return on.council(admin).map(council -> new CouncilClient(on, council));
  }

  /**
   * Makes the validators the administrator, irreversibly: the deployer then decides nothing. What
   * an earlier run has done stays.
   */
  public static TransactionPlan handOver(ChainEnd end) throws IOException {
    Map<String, TokenBridge> administered = end.guarded().reversed();
    BridgeAddress council = end.admin().contractAt(end.admin().nonce());
    for (TokenBridge contract : administered.values()) {
      BridgeAddress present = askAddress(contract.admin());
      if (end.council(present.toHex()).isPresent()) {
        council = present;
      }
    }
    String place = council.toHex();
    Address registry = new Address(end.file().registry().toHex());
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            "deploy the Council at " + place,
            1_600_000,
            () -> end.chain().hasCode(place),
            () -> end.chain().deploy(end.admin(), Council.BINARY, List.of(registry))));
    administered.forEach((name, contract) ->
        steps.add(
            new Step(
                "let the validators administer the " + name,
                50_000,
                () -> isSame(ask(contract.admin()), place),
                end.transaction(contract, contract.setAdmin(place)))));
    return end.plan(steps);
  }

  /** The proposals of the last weeks, the newest first; older ones are decided or void. */
  public List<Proposal> proposals() throws IOException {
    List<Proposal> all = new ArrayList<>();
    for (long id = ask(council.count()).longValueExact(); id > 0; id--) {
      Proposal next = proposal(id);
      if (next.isOver()) {
        break;
      }
      all.add(next);
    }
    return all;
  }

  /** The open proposal of a call; of several, an approved one, or else the oldest. */
  Optional<Proposal> find(CouncilCall call, String data) throws IOException {
    BigInteger now = now();
    Optional<Proposal> best = Optional.empty();
    for (long id = ask(council.count()).longValueExact(); id > 0; id--) {
      Council.Proposal said = ask(council.proposal(BigInteger.valueOf(id)));
      if (said.closesAt.compareTo(now) < 0) {
        break;
      }
      if (!said.isMade
          && isSame(said.target, call.target(on.file()))
          && Numeric.toHexString(said.data).equals(data)
          && (said.readyAt.signum() > 0 || best.flatMap(Proposal::readyAt).isEmpty())) {
        best = Optional.of(proposal(id));
      }
    }
    return best;
  }

  /** One of them. */
  public Proposal proposal(long id) throws IOException {
    if (id < 1 || id > ask(council.count()).longValueExact()) {
      throw new IOException("there is no proposal " + id + ": see `mallard council show`");
    }
    Council.Proposal said = ask(council.proposal(BigInteger.valueOf(id)));
    var support = ask(council.support(BigInteger.valueOf(id)));
    BigInteger total = total();
    BigInteger now = now();
    return new Proposal(
        id,
        CouncilCall.describe(CouncilCall.nameOf(on.file(), said.target), said.data),
        percent(support.component1(), total),
        percent(support.component2(), total),
        said.readyAt.signum() == 0
            ? Optional.empty()
            : Optional.of(Instant.ofEpochSecond(said.readyAt.longValueExact())),
        said.readyAt.signum() > 0 && said.readyAt.compareTo(now) <= 0,
        said.closesAt.compareTo(now) < 0,
        said.isMade);
  }

  /** The newest block's timestamp, unless the chain may have been idle since. */
  private BigInteger now() throws IOException {
    return on.chain().profile().hasEmptyBlocks().orElse(true)
        ? ChainTime.newest(on.chain())
        : ChainTime.now(on.chain());
  }

  private BigInteger total() throws IOException {
    return validators().stream()
        .map(validator -> validator.stake)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private List<StakeRegistry.Validator> validators() throws IOException {
    return ask(on.registry().table(ask(on.registry().epoch()))).component1();
  }

  /**
   * Who agrees to a proposal and validates now: bridge keys, each with its percent of the stake.
   */
  public Map<String, BigDecimal> agreeing(long id) throws IOException {
    BigInteger total = total();
    Map<String, BigDecimal> agreeing = new LinkedHashMap<>();
    for (StakeRegistry.Validator validator : validators()) {
      if (ask(council.agrees(BigInteger.valueOf(id), validator.bridgeKey))) {
        agreeing.put(validator.bridgeKey, percent(validator.stake, total));
      }
    }
    return agreeing;
  }

  private static BigDecimal percent(BigInteger stake, BigInteger total) {
    return new BigDecimal(stake)
        .multiply(PERCENT)
        .divide(new BigDecimal(total), 1, RoundingMode.DOWN);
  }

  /**
   * Makes sure that a proposal which names another chain's validators names those that it has. Its
   * text says only which chain: a proposer who named its own keys could forge all that arrives from
   * there.
   *
   * @param chains finds the file of a chain by its id
   * @param warnings hears of what is unusual, but allowed
   * @throws IOException if it names others, or fails another check of {@link AdminCalls}
   */
  public void checkTable(long id, IoFunction<String, ChainFile> chains, Consumer<String> warnings)
      throws IOException {
    Council.Proposal said = ask(council.proposal(BigInteger.valueOf(id)));
    String contract = CouncilCall.nameOf(on.file(), said.target);
    Optional<CouncilCall> call = CouncilCall.selected(contract, said.data);
    if (call.isEmpty()) {
      return;
    }
    CouncilCall.Given given =
        CouncilCall.read(contract, said.data)
            .orElseThrow(() ->
                new IOException(
                    "proposal "
                        + id
                        + " calls "
                        + call.get().name()
                        + " with arguments that cannot be checked. Don't agree"));
    new AdminCalls(on, chains, warnings).verify(given, "proposal " + id, /* isByCouncil= */ true);
  }

  /**
   * Checks a proposal that creates a wrapped token once more before it is carried out: its
   * approvals may not have come through {@link #checkTable}.
   */
  public void checkToken(long id, IoFunction<String, ChainFile> chains, Consumer<String> warnings)
      throws IOException {
    Council.Proposal said = ask(council.proposal(BigInteger.valueOf(id)));
    if (CouncilCall.selected(CouncilCall.nameOf(on.file(), said.target), said.data)
        .filter(call -> call.name().equals(AdminCalls.REGISTER_WRAPPED))
        .isPresent()) {
      checkTable(id, chains, warnings);
    }
  }

  /** Proposes something, and agrees to it; says so if it could not be carried out now. */
  public TransactionPlan proposing(Wallet validator, CouncilCall call, String data)
      throws IOException {
    requireValidator(validator);
    String target = call.target(on.file());
    String trouble =
        on.chain()
            .refusal(council.getContractAddress(), target, data)
            .map(why -> ", which would fail now: " + why)
            .orElse("");
    byte[] bytes = Numeric.hexStringToByteArray(data);
    String what = "propose " + CouncilCall.describe(call.contract(), bytes) + trouble;
    Step.Act act = validator.transaction(council, council.propose(target, bytes));
    return validator.plan(List.of(new Step(what, 600_000, act)));
  }

  /** Agrees to a proposal, or not any more. */
  public TransactionPlan approving(Wallet validator, long id, boolean isAgreed) throws IOException {
    BigInteger number = BigInteger.valueOf(id);
    if (isAgreed) {
      requireValidator(validator);
    }
    String what = (isAgreed ? "agree to " : "disagree with ") + proposal(id).text();
    Step.Check isDone = () -> ask(council.agrees(number, validator.address())) == isAgreed;
    Step.Act act = validator.transaction(council, council.approve(number, isAgreed));
    return validator.plan(List.of(new Step(what, 400_000, isDone, act)));
  }

  boolean isValidator(Wallet wallet) throws IOException {
    return ask(on.registry().isActive(wallet.address()));
  }

  private void requireValidator(Wallet wallet) throws IOException {
    if (!isValidator(wallet)) {
      throw new IOException(
          wallet.address() + " does not validate now: give a validator's bridge key with --key");
    }
  }

  /** Carries out what is decided and has waited. */
  public TransactionPlan making(Wallet payer, long id) throws IOException {
    BigInteger number = BigInteger.valueOf(id);
    Step make =
        new Step(
            "carry out " + proposal(id).text(),
            1_500_000,
            () -> proposal(id).isMade(),
            payer.transaction(council, council.make(number)));
    Step block = ChainTime.reaching(payer, ask(council.proposal(number)).readyAt);
    return payer.plan(List.of(block, make));
  }
}
