package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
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
import org.web3j.crypto.ContractUtils;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/**
 * The validators of a chain as its administrator: how they take the place of the one who deployed
 * the contracts, and what they decide from then on.
 */
public final class CouncilClient {
  private static final BigDecimal PERCENT = BigDecimal.valueOf(100);
  private static final List<String> ADMINISTERED = List.of("TokenBridge", "Inbox", "Outbox");

  private final ChainFile file;
  private final ChainClient chain;
  private final Council council;

  private CouncilClient(ChainFile file, ChainClient chain, BridgeAddress address) {
    this.file = file;
    this.chain = chain;
    this.council = chain.load(Council::load, address.toHex());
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
  public static CouncilClient open(ChainFile file, ChainClient chain) throws IOException {
    String outbox = file.outbox().toHex();
    BridgeAddress admin = BridgeAddress.fromHex(ask(ContractViews.outbox(outbox, chain).admin()));
    if (!isCouncil(file, chain, admin)) {
      throw new IOException(
          "account "
              + admin.toHex()
              + " administers chain "
              + file.id()
              + " alone: with its key, `mallard council call` makes a call, and"
              + " `mallard connect --hand-over` lets the validators do it");
    }
    return new CouncilClient(file, chain, admin);
  }

  /** The council at an administrator's address; empty if that is something else. */
  static Optional<CouncilClient> at(ChainFile file, ChainClient chain, BridgeAddress admin)
      throws IOException {
    return isCouncil(file, chain, admin)
        ? Optional.of(new CouncilClient(file, chain, admin))
        : Optional.empty();
  }

  /** Whether somebody who administers a contract is a council of this chain's validators. */
  static boolean isCouncil(ChainFile file, ChainClient chain, BridgeAddress admin)
      throws IOException {
    if (!chain.hasCode(admin.toHex())) {
      return false;
    }
    try {
      String registry = ask(chain.load(Council::load, admin.toHex()).registry());
      return BridgeAddress.fromHex(registry).equals(file.registry());
    } catch (IOException | RuntimeException other) { // an account with code, or another contract
      long _ = chain.latestBlock(); // throws if the chain is away
      return false;
    }
  }

  /**
   * Makes the validators the administrator, for good: after it the one who deployed decides nothing
   * any more. What an earlier run has done stays.
   */
  public static TransactionPlan handOver(ChainEnd end) throws IOException {

    BridgeAddress council =
        BridgeAddress.fromHex(
            ContractUtils.generateContractAddress(end.admin().address(), end.admin().nonce()));
    for (String name : ADMINISTERED) {
      BridgeAddress present = BridgeAddress.fromHex(ask(administered(end, name).admin()));
      if (isCouncil(end.file(), end.chain(), present)) {
        council = present;
      }
    }
    String place = council.toHex();
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            "deploy the Council at " + place,
            1_300_000,
            () -> end.chain().hasCode(place),
            () ->
                end.chain()
                    .deploy(
                        end.admin(),
                        Council.BINARY,
                        List.of(new Address(end.file().registry().toHex())))));
    for (String name : ADMINISTERED) {
      TokenBridge contract = administered(end, name);
      steps.add(
          new Step(
              "let the validators administer the " + name,
              50_000,
              () -> isSame(ask(contract.admin()), place),
              end.transaction(contract, contract.setAdmin(place))));
    }
    return end.plan(steps);
  }

  /** All three inherit {@code admin} and {@code setAdmin}, so one wrapper serves them. */
  private static TokenBridge administered(ChainEnd end, String name) {
    return end.chain().load(TokenBridge::load, CouncilCall.address(end.file(), name));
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
          && isSame(said.target, call.target(file))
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
        CouncilCall.describe(CouncilCall.nameOf(file, said.target), said.data),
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
    return chain.profile().hasEmptyBlocks().orElse(true)
        ? ChainTime.newest(chain)
        : ChainTime.now(chain);
  }

  private BigInteger total() throws IOException {
    return validators().stream()
        .map(validator -> validator.stake)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private List<StakeRegistry.Validator> validators() throws IOException {
    StakeRegistry registry = registry();
    return ask(registry.table(ask(registry.epoch()))).component1();
  }

  private StakeRegistry registry() {
    return ContractViews.registry(file.registry(), chain);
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

  /** Where a chain's description is, by the chain's id. */
  @FunctionalInterface
  public interface Chains {
    /**
     * @throws IOException if there is none
     */
    ChainFile find(String id) throws IOException;
  }

  /**
   * Makes sure that a proposal which names another chain's validators names those that it has. Its
   * text says only which chain: a proposer who named its own keys could forge all that arrives from
   * there.
   *
   * @param warnings hears of what is unusual, but allowed
   * @throws IOException if it names others, or fails another check of {@link AdminCalls}
   */
  public void checkTable(long id, Chains chains, Consumer<String> warnings) throws IOException {
    Council.Proposal said = ask(council.proposal(BigInteger.valueOf(id)));
    Optional<CouncilCall> call =
        CouncilCall.selected(CouncilCall.nameOf(file, said.target), said.data);
    if (call.isEmpty()) {
      return;
    }
    CouncilCall.Given given =
        CouncilCall.read(CouncilCall.nameOf(file, said.target), said.data)
            .orElseThrow(() ->
                new IOException(
                    "proposal "
                        + id
                        + " calls "
                        + call.get().name()
                        + " with arguments that cannot be checked. Don't agree"));
    new AdminCalls(new DeployedChain(file, chain), chains, warnings)
        .verify(given, "proposal " + id, /* isByCouncil= */ true);
  }

  /**
   * Checks a proposal that creates a wrapped token once more before it is carried out: its
   * approvals may not have come through {@link #checkTable}.
   */
  public void checkToken(long id, Chains chains, Consumer<String> warnings) throws IOException {
    Council.Proposal said = ask(council.proposal(BigInteger.valueOf(id)));
    if (CouncilCall.selected(CouncilCall.nameOf(file, said.target), said.data)
        .filter(call -> call.name().equals(AdminCalls.REGISTER_WRAPPED))
        .isPresent()) {
      checkTable(id, chains, warnings);
    }
  }

  /** Proposes something, and agrees to it; says so if it could not be carried out now. */
  public TransactionPlan proposing(Wallet validator, CouncilCall call, String data)
      throws IOException {
    requireValidator(validator);
    String target = call.target(file);
    String trouble =
        chain
            .refusal(council.getContractAddress(), target, data)
            .map(why -> ", which would fail now: " + why)
            .orElse("");
    return work(
        validator,
        "propose "
            + CouncilCall.describe(call.contract(), Numeric.hexStringToByteArray(data))
            + trouble,
        600_000,
        () -> false,
        council.propose(target, Numeric.hexStringToByteArray(data)));
  }

  /** Agrees to a proposal, or not any more. */
  public TransactionPlan approving(Wallet validator, long id, boolean isAgreed) throws IOException {
    BigInteger number = BigInteger.valueOf(id);
    String own = validator.address();
    if (isAgreed) {
      requireValidator(validator);
    }
    return work(
        validator,
        (isAgreed ? "agree to " : "disagree with ") + proposal(id).text(),
        400_000,
        () -> ask(council.agrees(number, own)) == isAgreed,
        council.approve(number, isAgreed));
  }

  boolean isValidator(Wallet wallet) throws IOException {
    return ask(registry().isActive(wallet.address()));
  }

  private void requireValidator(Wallet wallet) throws IOException {
    if (!isValidator(wallet)) {
      throw new IOException(
          wallet.address() + " does not validate now: give a validator's bridge key with --key");
    }
  }

  /** Carries out what is decided and has waited. */
  public TransactionPlan making(Wallet payer, long id) throws IOException {
    TransactionPlan making =
        work(
            payer,
            "carry out " + proposal(id).text(),
            1_500_000,
            () -> proposal(id).isMade(),
            council.make(BigInteger.valueOf(id)));
    BigInteger readyAt = ask(council.proposal(BigInteger.valueOf(id))).readyAt;
    return new TransactionPlan(
        chain,
        payer,
        BigInteger.ZERO,
        List.of(ChainTime.reaching(chain, payer, readyAt), making.steps().getFirst()));
  }

  private TransactionPlan work(
      Wallet payer, String what, long gas, Step.Check isDone, RemoteFunctionCall<?> call) {
    Step.Act act = ContractViews.transaction(chain, payer, council, call);
    return new TransactionPlan(
        chain, payer, BigInteger.ZERO, List.of(new Step(what, gas, isDone, act)));
  }
}
