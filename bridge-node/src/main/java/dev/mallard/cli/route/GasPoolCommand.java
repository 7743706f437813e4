package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.admin.NomineeCheck;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.governance.ResumeGuard;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.PastedText;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.Creation;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.operations.evm.issuer.PoolReport;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code mallard gas-pool} command, with its subcommands that need only a few lines. */
@Command(
    name = "gas-pool",
    description =
        "Deploy and manage gas pools, in which a sponsor sells one chain's native token on another.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      PoolDeployCommand.class,
      PoolStatusCommand.class,
      PoolArrivalGasCommand.class,
      PoolPauseCommand.class
    },
    footer = {"", "Start with `mallard gas-pool deploy`; docs/integrate/GAS.md has the guide."})
public final class GasPoolCommand extends CommandGroup {
  private static final String WITHDRAWAL = "withdraw";

  /** The option that names the chain of the one pool on which a command acts. */
  static final class PoolChain {
    @Option(
        names = "--at",
        paramLabel = "CHAIN",
        required = true,
        converter = ChainName.class,
        description = "The name or ID of the pool's chain.")
    private Long id = 0L;

    RsmId known(PoolOptions pools) throws IOException {
      return pools.files().known(id);
    }
  }

  @Command(
      name = "rate",
      description = {
        "Set or renew the rate of a sale. It is safe to run from a timer, with --yes.",
        "It sends nothing while the same rate has over half of --valid-hours left, and refuses to more than double or halve a rate."
      },
      mixinStandardHelpOptions = true)
  int rate(
      @Mixin PoolTerms.Sale sale,
      @Option(
              names = "--allow-jump",
              description = "Accept a rate above twice, or below half, the present one.")
          boolean allowsJump,
      @Mixin PoolOptions pools)
      throws IOException {
    BigInteger rate = sale.rate();
    Duration validity = sale.validity();
    RsmId destination = sale.destination(pools.files());
    PoolEnd pool = pools.own(sale.source(pools.files()));
    requireLink(pool, destination);
    // Require that this pool already sells the destination's native token. Two pools are connected
    // in both directions, so a user who swapped --from and --to would otherwise start a sale in the
    // opposite direction.
    BigInteger present =
        pool.offer(destination)
            .orElseThrow(() ->
                new Refusal(
                    ("the pool " + pool.label() + " does not sell the native token of ")
                        + chainLabel(destination)
                        + ": check --from and --to, or set up that sale with `mallard gas-pool deploy`"))
            .rate();
    if (!allowsJump && rate.max(present).compareTo(rate.min(present).shiftLeft(1)) > 0) {
      throw new Refusal(
          ("the rate was not changed, because it is now " + pool.chain().currency().exact(present))
              + ", and the new one is above twice or below half of that: check the price and its direction, or add --allow-jump");
    }
    return pools.apply(pool, pool.setOffer(pools.wallet(pool.id()), destination, rate, validity));
  }

  @Command(
      name = "caps",
      description = {
        "Change one pool's caps for another chain, in the native token of --at.",
        "On a sale's destination they bound the payouts. On its source they bound the prices and refunds."
      },
      mixinStandardHelpOptions = true)
  int caps(
      @Mixin PoolChain at,
      @Option(
              names = "--with",
              paramLabel = "CHAIN",
              required = true,
              converter = ChainName.class,
              description = "The name or ID of the other chain.")
          Long with,
      @Mixin PoolTerms.Caps caps,
      @Mixin LooseningGuard guard,
      @Mixin PoolOptions pools)
      throws IOException {
    require(!at.id.equals(with), "--at and --with name the same chain");
    PoolEnd.Caps wanted = caps.parse();
    require(with > 0, with + " is not the ID of a chain");
    // The other chain needs no chain file, so that the sponsor can also stop the pool's payouts for
    // an unknown chain.
    RsmId remote = new RsmId(with);
    PoolEnd pool = pools.own(at.known(pools));
    requireLink(pool, remote);
    if (wanted.loosens(pool.caps(remote))) {
      guard.check(pools.files(), remote, pool.id());
    }
    return pools.apply(pool, pool.setCaps(pools.wallet(pool.id()), remote, wanted));
  }

  private static void requireLink(PoolEnd pool, RsmId remote) throws IOException {
    if (pool.peer(remote).isEmpty()) {
      throw new Refusal(
          "the pool "
              + pool.label()
              + " is not linked with "
              + chainLabel(remote)
              + ": run `mallard gas-pool deploy`");
    }
  }

  @Command(
      name = "fund",
      description = {
        "Pay native tokens into a pool.",
        "Any account may pay, with --pool; only the sponsor can withdraw."
      },
      mixinStandardHelpOptions = true)
  int fund(
      @Mixin PoolChain at,
      @Option(
              names = "--amount",
              paramLabel = "AMOUNT",
              required = true,
              description = "In native tokens, as in 2.5.")
          String amount,
      @Mixin PoolOptions pools,
      @Mixin TransactionOptions.Payment payment)
      throws IOException {
    BigInteger wei = units(amount, Amounts.NATIVE_DECIMALS);
    PoolEnd pool = pools.selectProven(at.known(pools));
    Plan plan = pool.planFunding(pools.wallet(pool.id()), wei);
    return pay(pools, pool, pools.transactions().executor().once(plan, List.of("fund")));
  }

  @Command(
      name = "withdraw",
      description =
          "Withdraw a pool's funds and earnings. The prices of purchases in flight stay for their refunds.",
      mixinStandardHelpOptions = true)
  int withdraw(
      @Mixin PoolChain at,
      @Option(
              names = "--amount",
              paramLabel = "AMOUNT",
              required = true,
              description = "In native tokens, as in 2.5, or all.")
          String amount,
      @Option(
              names = "--recipient",
              paramLabel = "ADDRESS",
              converter = Converters.Address.class,
              description = "The account to pay (default: the sponsor).")
          @Nullable BridgeAddress recipient,
      @Mixin PoolOptions pools,
      @Mixin TransactionOptions.Payment payment)
      throws IOException {
    Optional<BigInteger> asked =
        PastedText.trim(amount).equalsIgnoreCase("all")
            ? Optional.empty()
            : Optional.of(units(amount, Amounts.NATIVE_DECIMALS));
    PoolEnd pool = pools.own(at.known(pools));
    Wallet wallet = pools.wallet(pool.id());
    Executor executor = pools.transactions().executor();
    if (executor.hasEnded()) {
      return ExitCode.of(executor.ending());
    }
    BigInteger available = pool.available();
    BigInteger wei = asked.orElse(available);
    if (executor.history(wallet).executed(WITHDRAWAL).isEmpty()
        && (wei.signum() == 0 || wei.compareTo(available) > 0)) {
      throw new Refusal(
          "the pool "
              + pool.label()
              + " has "
              + pool.chain().currency().exact(available)
              + " to withdraw");
    }
    Plan plan = pool.planWithdrawal(wallet, recipient == null ? pool.sponsor() : recipient, wei);
    return pay(pools, pool, executor.once(plan, List.of(WITHDRAWAL)));
  }

  private int pay(PoolOptions pools, PoolEnd pool, Plan plan) throws IOException {
    Execution result = pools.transactions().executor().executeLast(plan);
    if (result.isDone()) {
      println(
          "The pool now has " + pool.chain().currency().balance(pool.available()) + " available.");
    }
    return ExitCode.of(result);
  }

  @Command(
      name = "resume",
      description = {
        "End the pause of the sponsor's pools.",
        "A refund that failed during the pause needs `mallard retry`."
      },
      mixinStandardHelpOptions = true)
  int resume(
      @Option(
              names = "--at",
              paramLabel = "CHAIN",
              converter = ChainName.class,
              description = PoolPauseCommand.AT_HELP)
          @Nullable Long at,
      @Mixin ResumeGuard guard,
      @Mixin PoolOptions pools)
      throws IOException {
    return pools.resume(at, guard);
  }

  @Command(
      name = "sponsor",
      description = "Hand a pool and its funds to another sponsor.",
      mixinStandardHelpOptions = true)
  int sponsor(
      @Parameters(paramLabel = "ADDRESS", description = "The new sponsor.") String typed,
      @Mixin PoolChain at,
      @Mixin NomineeCheck nominees,
      @Mixin PoolOptions pools)
      throws IOException {
    BridgeAddress successor = address("ADDRESS", typed);
    RsmId chain = at.known(pools);
    List<PoolEnd> own = pools.find(chain, List.of(pools.key().evmAddress()));
    // If an earlier run has already handed the pool over, find it by its new sponsor.
    PoolEnd pool = pools.only(chain, own.isEmpty() ? pools.find(chain, List.of(successor)) : own);
    if (!pool.sponsor().equals(successor)) {
      RoleChecks.verifyOwner(nominees, pools.requireSponsor(pool).chain(), "sponsor", typed);
    }
    return pools.apply(pool, pool.setSponsor(pools.wallet(chain), successor));
  }

  @Command(
      name = "list",
      description =
          "Verify an existing pool, find its linked pools, and add them to the chain files. Needs no key.",
      mixinStandardHelpOptions = true)
  int list(
      @Mixin ListingArguments given,
      @Option(names = "--dry-run", description = "Only verify and show the pools.")
          boolean isDryRun)
      throws IOException {
    ChainOptions files = given.files();
    List<PoolEnd> found = new ArrayList<>();
    for (ChainFile file : given.candidates()) {
      PoolEnd.read(files.chains().open(file.id()), given.address()).ifPresent(found::add);
    }
    if (found.isEmpty()) {
      throw new Refusal(given.describeMissing("gas pool"));
    }
    Map<RsmId, PoolEnd> pools = linkedWith(files.chains(), found.getFirst());
    for (PoolEnd pool : pools.values()) {
      Creation _ = Creation.of(pool);
    }
    if (found.getFirst().peers().isEmpty()) {
      throw new Refusal(
          "the pool " + found.getFirst().label() + " is not linked with any chain yet");
    }
    if (!pools.values().containsAll(found)) {
      throw new Refusal(given.describeAmbiguous("gas pools"));
    }
    pools
        .values()
        .forEach(pool ->
            println(
                "The pool "
                    + pool.label()
                    + " has the sponsor "
                    + Eip55.checksummed(pool.sponsor())
                    + "."));
    println(
        "Buyers trust the sponsor with the price of each purchase, because it can pause payouts and refunds.");
    if (isDryRun) {
      return ExitCode.OK;
    }
    files.requireWritable(pools.keySet());
    boolean hasChanged = false;
    for (PoolEnd pool : pools.values()) {
      hasChanged |= files.update(pool.id(), listed -> listed.withGasPool(pool.address()));
    }
    println(hasChanged ? "The pools are listed now." : "The pools are listed already.");
    files.reportChanges();
    return ExitCode.OK;
  }

  /**
   * Returns a pool and all pools on known chains that are connected to it, directly or through
   * others. It fails if a counterpart does not pass verification.
   */
  private static Map<RsmId, PoolEnd> linkedWith(KnownChains chains, PoolEnd first)
      throws IOException {
    Map<RsmId, PoolEnd> pools = new LinkedHashMap<>(Map.of(first.id(), first));
    Deque<PoolEnd> pending = new ArrayDeque<>(List.of(first));
    while (!pending.isEmpty()) {
      PoolEnd pool = pending.removeFirst();
      for (Map.Entry<RsmId, BridgeAddress> link : pool.peers().entrySet()) {
        if (chains.has(link.getKey()) && !pools.containsKey(link.getKey())) {
          pending.add(PoolReport.verifiedPeer(chains, pool, link.getKey(), link.getValue()));
          pools.put(link.getKey(), pending.getLast());
        }
      }
    }
    return pools;
  }

  @Command(
      name = "unlist",
      description =
          "Remove a pool, and those that are linked with it, from the chain files. Needs no key.",
      mixinStandardHelpOptions = true)
  int unlist(@Mixin ListingArguments given) throws IOException {
    KnownChains chains = given.files().chains();
    given.unlist(
        ListedApplications::gasPools,
        ListedApplications::withoutGasPool,
        chain -> {
          Map<RsmId, BridgeAddress> linked = new LinkedHashMap<>();
          Optional<PoolEnd> pool = PoolEnd.read(chains.open(chain), given.address());
          if (pool.isPresent()) {
            linkedWith(chains, pool.get())
                .forEach((other, peer) -> linked.put(other, peer.address()));
          }
          return linked;
        });
    return ExitCode.OK;
  }
}
