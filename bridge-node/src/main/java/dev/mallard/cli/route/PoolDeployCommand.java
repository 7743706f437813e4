package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.admin.NomineeCheck;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.issuer.PerChain;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.operations.evm.issuer.PoolSetup;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard gas-pool deploy} command. */
@Command(
    name = "deploy",
    description = {
      "Sell one chain's native token on another: deploy, link, fund and list the two pools.",
      "Repeat the command to finish it, or with other chains for a further sale. A sponsor has one pool on each chain."
    },
    footer = {
      "",
      "The caps and --fund are in native tokens of --to. Once the sale is set up, a repeat refuses other caps or another rate, and adds no funds. It raises the arrival gas if --to needs more.",
      "For a Safe, run the command with --sponsor SAFE and any --key, and then with --export FOLDER --account SAFE."
    })
final class PoolDeployCommand extends BaseCommand {
  @Mixin private PoolTerms.Sale sale = new PoolTerms.Sale();
  @Mixin private PoolTerms.Caps caps = new PoolTerms.Caps();

  @Option(
      names = "--fund",
      paramLabel = "AMOUNT",
      required = true,
      converter = Converters.NativeAmount.class,
      description = "Top up the pool on --to to this balance. The sponsor can withdraw it again.")
  private BigDecimal funds = BigDecimal.ZERO;

  @Option(
      names = "--sponsor",
      paramLabel = "[CHAIN=]ADDRESS",
      description =
          "The account that owns the pools, such as a Safe (default: the paying account).")
  private List<String> sponsors = List.of();

  @Option(
      names = "--pool",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "Continue this listed pool although another sponsor has handed it over. Give it once for each such pool.")
  private List<BridgeAddress> named = List.of();

  @Mixin private LooseningGuard guard = new LooseningGuard();
  @Mixin private NomineeCheck nominees = new NomineeCheck();
  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    PoolSetup.Request request =
        new PoolSetup.Request(
            sale.source(files),
            sale.destination(files),
            sale.rate(),
            sale.validity(),
            caps.parse(),
            Amounts.toWei(funds),
            files.accounts("--sponsor", sponsors),
            named);
    require(request.caps().purchaseMax().signum() > 0, "--purchase-max must be greater than 0");
    AccountKey key = files.account(options);
    PoolSetup setup = PoolSetup.prepare(files.chains(), request, key, this::println);
    files.requireWritable(setup.poolChains());
    PerChain<String> typed = files.perChain("--sponsor", sponsors, Function.identity());
    for (RsmId chain : setup.poolChains()) {
      if (!setup.pools().containsKey(chain)
          && !request.sponsors().on(chain).orElse(key.evmAddress()).equals(key.evmAddress())) {
        RoleChecks.verifyOwner(
            nominees, files.chains().open(chain), "sponsor", typed.on(chain).orElseThrow());
      }
    }
    try {
      return deploy(setup, request, key.evmAddress());
    } finally {
      files.reportChanges();
    }
  }

  private int deploy(PoolSetup setup, PoolSetup.Request request, BridgeAddress account)
      throws IOException {
    Execution deployed = options.executor().execute(setup.planDeployments(this::list));
    if (deployed instanceof Execution.OnlyShown) {
      println("The sponsor then links the pools permanently, and sets their caps, funds and rate.");
    }
    if (!deployed.isDone()) {
      return ExitCode.of(deployed);
    }
    SequencedMap<PoolEnd, Plan> plans = setup.planSettings();
    if (!options.isDryRun()) {
      for (Map.Entry<RsmId, BridgeAddress> pool : setup.pools().entrySet()) {
        list(pool.getKey(), pool.getValue());
      }
    }
    List<Plan> own = new ArrayList<>();
    Map<BridgeAddress, List<RsmId>> others = new LinkedHashMap<>();
    for (PoolEnd pool : plans.keySet()) {
      if (pool.sponsor().equals(account)) {
        RsmId remote =
            pool.id().equals(request.source()) ? request.destination() : request.source();
        guard.check(files, remote, pool.id());
        own.add(plans.get(pool));
      } else {
        others.computeIfAbsent(pool.sponsor(), _ -> new ArrayList<>()).add(pool.id());
      }
    }
    int code = ChainPlans.execute(options, own);
    ChainPlans.leaveTo("sponsor", others, options);
    if (code == ExitCode.OK && others.isEmpty() && (own.isEmpty() || !options.isDryRun())) {
      setup.requireWorking(this::warn);
      println(
          "The sale from "
              + chainLabel(request.source())
              + " to "
              + chainLabel(request.destination())
              + " is set up. Renew its rate from a timer, with `mallard gas-pool rate`.",
          "Operators and holders add it to their chain files with:",
          "  mallard gas-pool list "
              + Eip55.checksummed(Objects.requireNonNull(setup.pools().get(request.source())))
              + " --at "
              + request.source());
    }
    return code;
  }

  private void list(RsmId chain, BridgeAddress pool) throws IOException {
    if (files.update(chain, listed -> listed.withGasPool(pool))) {
      println("  listed the pool " + Eip55.checksummed(pool) + " on " + chainLabel(chain));
    }
  }
}
