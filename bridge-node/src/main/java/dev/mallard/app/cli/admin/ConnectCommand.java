package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.CandidateTable;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.Preflight;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.chain.TimedWait;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.CouncilClient;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.admin.MessagePrice;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.deploy.ChainCapacity;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.ConnectionComparison.Finding;
import dev.mallard.evm.deploy.ConnectionComparison.Severity;
import dev.mallard.evm.deploy.DeploymentCheck;
import dev.mallard.keys.BridgeKey;
import dev.mallard.setup.LedgerFile;
import dev.mallard.setup.NodeFolder;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard connect} command, which registers each chain's validator set, token bridge and
 * tokens on the other chain.
 */
@Command(
    name = "connect",
    description = {
      "Register each chain's validator set, token bridge and tokens on the other chain.",
      "On a chain without an epoch, lists the registered validators and starts the first epoch with"
          + " them.",
      "Proposes a rate limit for each token and direction that never had one."
    },
    footer = {
      "",
      "Every step is irreversible, and is verified against both chains first.",
      "Each chain's administrator performs that chain's steps. If they are different accounts, run"
          + " this with each key in turn until it reports that the chains are connected. Always"
          + " list the chains in the same order."
    })
public final class ConnectCommand extends BaseCommand {
  /** How long to wait for finality. Ethereum finalizes in 13 to 19 minutes. */
  private static final Duration FINALITY_TIMEOUT = Duration.ofMinutes(45);

  /**
   * The maximum number of times that the command plans and sends a batch of transactions. {@link
   * ChainConnection} needs three batches: open the stream, register the remote validator set, and
   * bind the bridge and tokens. Version 1 contracts may need two more, because they open a stream
   * only by registering a validator set.
   */
  private static final int ROUNDS_MAX = 5;

  @Parameters(
      arity = "2",
      paramLabel = "CHAIN",
      description =
          "The two chain files written by `mallard deploy`. One may instead be a ledger file"
              + " written by `mallard ledger describe`.")
  private List<Path> files = List.of();

  @Option(
      names = "--wei-per-gas",
      paramLabel = "N",
      description =
          "The price that a message pays per unit of gas, in wei of the first chain (default: the"
              + " higher of the two chains' current gas prices).")
  private @Nullable BigInteger weiPerGas;

  @Option(
      names = "--coin-value",
      converter = Converters.Decimal.class,
      paramLabel = "N",
      description =
          "The value of one native token of the first chain in native tokens of the second"
              + " (default: 1). The price of messages depends on it, and can later change only"
              + " slowly.")
  private BigDecimal coinValue = BigDecimal.ONE;

  @Option(
      names = "--leave-out",
      paramLabel = "KEY",
      converter = Converters.Address.class,
      description =
          "The bridge key of a registered candidate to exclude; may be given more than once.")
  private List<BridgeAddress> excludedKeys = List.of();

  @Option(
      names = "--hand-over",
      description = {
        "After connecting, irreversibly transfer administration to the chain's validators: see"
            + " `mallard council`.",
        "Use it only after all other chains are connected."
      })
  private boolean isHandOverRequested;

  @Mixin private LimitOptions limitOptions = new LimitOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    require(coinValue.signum() > 0, "--coin-value " + coinValue + " must be greater than 0");
    require(
        weiPerGas == null || weiPerGas.signum() >= 0,
        "--wei-per-gas " + weiPerGas + " is negative");
    Set<BridgeAddress> excluded = Set.copyOf(excludedKeys);
    for (List<Path> pair : List.of(files, files.reversed())) {
      Optional<LedgerFile> ledger = LedgerFile.read(pair.getLast());
      if (ledger.isPresent()) {
        warnOfUnused("for a ledger, which has no native token", "--coin-value");
        warnOfUnused("for a ledger, which has no tokens", LimitOptions.NAMES);
        return connect(ChainFile.read(pair.getFirst()), ledger.get(), excluded);
      }
    }
    ChainFile left = ChainFile.read(files.getFirst());
    ChainFile right = ChainFile.read(files.getLast());
    BridgeKey key = options.open();
    try (ChainClient leftChain = ChainClient.connect(left);
        ChainClient rightChain = ChainClient.connect(right)) {
      Preflight.require(leftChain, out());
      Preflight.require(rightChain, out());
      return connect(
          new WritableChain(left, leftChain, Wallet.open(leftChain, key)),
          new WritableChain(right, rightChain, Wallet.open(rightChain, key)),
          excluded);
    }
  }

  /**
   * Connects a chain with contracts to a ledger. The ledger's owner registers the chain on the
   * ledger separately.
   */
  private int connect(ChainFile file, LedgerFile ledger, Set<BridgeAddress> excluded)
      throws IOException {
    try (ChainClient chain = ChainClient.connect(file)) {
      Preflight.require(chain, out());
      WritableChain here = new WritableChain(file, chain, Wallet.open(chain, options.open()));
      ConnectionComparison.requireNoError(DeploymentCheck.run(here));
      if (!here.isAdmin()) {
        throw new IOException(
            "account "
                + here.wallet().address()
                + " is not the administrator of chain "
                + file.id()
                + ": give the key that deployed the contracts, or see `mallard council`");
      }
      ChainCapacity.requireConnectable(here, ledger.id(), ledger.validators().table().size());
      println(
          "Chain "
              + ledger.id()
              + " pays no fees: this chain's validators pay the gas for all its messages.");
      ValidatorSourceText.lines(here, excluded).forEach(this::println);
      TransactionOptions.Result end = options.execute(activations(List.of(here), excluded));
      if (end.isDone()) {
        awaitEpochs(List.of(here));
        TransactionPlan plan =
            new ChainConnection(here, ledger.id())
                .plan(ledger.validators(), weiPerGas == null ? chain.feePerGas() : weiPerGas);
        end = options.execute(plan);
      }
      if (end.isDone() && isHandOverRequested) {
        end = options.execute(CouncilClient.handOver(here));
      }
      if (end.isDone()) {
        println(
            "Next: the ledger's owner runs `mallard ledger connect`. Each validator here needs this"
                + " in node.toml:");
        println(NodeFolder.remoteOf(ledger.id(), ledger.contacts()));
      }
      return end.exitCode();
    }
  }

  private int connect(WritableChain left, WritableChain right, Set<BridgeAddress> excluded)
      throws IOException {
    List<Finding> findings = ConnectionComparison.compare(left, right);
    ConnectionComparison.requireNoError(findings);
    List<WritableChain> administered = new ArrayList<>();
    for (WritableChain end : List.of(left, right)) {
      if (end.isAdmin()) {
        administered.add(end);
      }
    }
    if (administered.isEmpty()) {
      throw new IOException(
          "account "
              + left.wallet().address()
              + " is the administrator of neither chain: give the key that deployed the contracts,"
              + " or see `mallard council` if the validators are the administrator");
    }
    ChainCapacity.requireConnectable(left, right);
    ConnectionLimits limits = new ConnectionLimits(left, right, limitOptions);
    List<Side> sides =
        administered.stream()
            .map(here -> new Side(here, here.equals(left) ? right : left, limits))
            .toList();
    for (Side side : sides) {
      side.connection()
          .checkTokens(side.there())
          .ifPresent(warning -> println("Warning: " + warning + "."));
    }
    for (WritableChain chain : List.of(left, right)) {
      ValidatorSourceText.lines(chain, excluded).forEach(this::println);
    }
    TransactionOptions.Result end = options.execute(activations(administered, excluded));
    if (end.isDone() && !(left.hasEpoch() && right.hasEpoch())) {
      // The other chain has no epoch yet, so this run cannot finish. Opening this chain's stream
      // now lets the other administrator register this chain without waiting for another run.
      Side only = sides.getFirst();
      end = options.execute(only.connection().planOpening(only.there()));
    }
    if (end.isDone()) {
      awaitEpochs(List.of(left, right));
      limits.plan(out());
      end = advance(sides, left, right);
    } else if (end == TransactionOptions.Result.ONLY_SHOWN) {
      println(
          "Later, once both chains have an epoch: connect them, and "
              + limitOptions.describe()
              + ".");
    }
    if (end.isDone()) {
      limits.warnOfMissing(out());
      end = finish(sides);
    } else if (end == TransactionOptions.Result.ONLY_SHOWN) {
      printWarnings(findings);
      new GatewayLinking(left, right, options).preview();
    }
    return end.exitCode();
  }

  /**
   * One side of the connection: {@code here} is a chain that this account administers, and {@code
   * there} is the other chain.
   */
  private record Side(WritableChain here, WritableChain there, ConnectionLimits limits) {
    ChainConnection connection() {
      return new ChainConnection(here, there.file().id(), limits.on(here));
    }
  }

  /**
   * Sends the transactions that connect the two chains, until they are connected or the other
   * chain's administrator must act.
   */
  private TransactionOptions.Result advance(
      List<Side> sides, WritableChain left, WritableChain right) throws IOException {
    MessagePrice price =
        weiPerGas == null
            ? MessagePrice.now(left.chain(), right.chain(), coinValue)
            : new MessagePrice(new BigDecimal(weiPerGas), coinValue);
    Function<Side, BigInteger> wei =
        side -> side.here().equals(left) ? price.onFirst() : price.onSecond();
    List<String> last = new ArrayList<>();
    for (Side current : sides) {
      // Collects the final steps for a dry run's output. The call also rejects an invalid
      // message price before the loop below sends anything.
      for (String step :
          current.connection().describeFinalSteps(current.there(), wei.apply(current))) {
        last.add("  - on chain " + current.here().file().id() + ", " + step);
      }
    }
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<TransactionPlan> plans = new ArrayList<>();
      for (Side current : sides) {
        awaitOpening(current);
        plans.add(current.connection().plan(current.there(), wei.apply(current)));
      }
      List<Step> steps = plans.stream().flatMap(plan -> plan.steps().stream()).toList();
      TransactionOptions.Result end = options.execute(plans);
      if (end == TransactionOptions.Result.ONLY_SHOWN) {
        last.removeIf(line -> steps.stream().anyMatch(step -> line.endsWith(step.description())));
        if (!last.isEmpty()) {
          println("Later, once each chain has the other's validator set:");
          last.forEach(this::println);
        }
      }
      if (!end.isDone() || steps.isEmpty()) {
        return end;
      }
    }
    return TransactionOptions.Result.DONE;
  }

  private void awaitOpening(Side side) throws IOException {
    TimedWait wait =
        new TimedWait(FINALITY_TIMEOUT, TransactionOptions.progress(out()), InstantSource.system());
    String stream = "the stream of chain " + side.there().file().id();
    while (side.connection().waitsForFinality(side.there())) {
      if (!wait.pause("waiting until " + stream + " is open in a final block")) {
        throw new IOException(
            stream
                + " is still not open in a final block: check that the chain finalizes blocks,"
                + " then repeat this command");
      }
    }
  }

  /**
   * Verifies the connection, links the gateways and, if requested, hands administration over to the
   * councils. The hand-over happens only once this account's chains are fully connected, because
   * the account then loses the right to connect them.
   */
  private TransactionOptions.Result finish(List<Side> sides) throws IOException {
    WritableChain administered = sides.getFirst().here();
    WritableChain other = sides.getFirst().there();
    List<Finding> findings = ConnectionComparison.compare(administered, other);
    ConnectionComparison.requireNoError(findings);
    boolean isConnectedHere = sides.getFirst().connection().isConnected();
    boolean isConnectedThere = new ChainConnection(other, administered.file().id()).isConnected();
    boolean isDone = isConnectedHere && (isConnectedThere || sides.size() == 1);
    printWarnings(findings);
    if (!isDone && sides.size() == 2) {
      throw new IOException(
          "the chains are not connected: resolve the warnings above, then repeat this command");
    }
    if (isDone && !new GatewayLinking(administered, other, options).afterConnect()) {
      return TransactionOptions.Result.REFUSED;
    }
    if (isDone && isHandOverRequested) {
      List<TransactionPlan> handOvers = new ArrayList<>();
      for (Side side : sides) {
        handOvers.add(CouncilClient.handOver(side.here()));
      }
      TransactionOptions.Result end = options.execute(handOvers);
      if (!end.isDone()) {
        return end;
      }
    }
    boolean isComplete =
        findings.stream().noneMatch(finding -> finding.severity() == Severity.INCOMPLETE);
    printNextStep(administered, other, isDone, isDone && isConnectedThere && isComplete);
    if (!isHandOverRequested || !isDone) {
      println(
          "Your key still administers "
              + (sides.size() == 1 ? "it" : "them")
              + " alone: once all chains are connected, run this again with --hand-over.");
    }
    return TransactionOptions.Result.DONE;
  }

  /**
   * Prints the warnings among the results of comparing the two chains' contracts, except those
   * whose remedy is to run {@code mallard connect}.
   */
  private void printWarnings(List<Finding> findings) {
    for (Finding finding : findings) {
      if (finding.severity() == Severity.WARNING
          && !finding.remedy().equals(ConnectionComparison.CONNECT)) {
        println("Warning: " + finding.part() + ": " + finding.detail() + ".");
      }
    }
  }

  private List<TransactionPlan> activations(
      List<WritableChain> administered, Set<BridgeAddress> excluded) throws IOException {
    FirstEpoch.checkExcluded(administered, excluded);
    List<TransactionPlan> activations = new ArrayList<>();
    for (WritableChain end : administered) {
      FirstEpoch epoch = FirstEpoch.read(end, excluded);
      if (!epoch.candidates().isEmpty()) {
        println("Registered validators on chain " + epoch.chain() + ":");
        CandidateTable.lines(epoch).forEach(line -> println("  " + line));
      }
      activations.add(epoch.plan());
    }
    return activations;
  }

  /**
   * Waits until each chain's first epoch is finalized, because the other chain registers only a
   * validator set read from a finalized block. Fails if a chain has no epoch yet.
   */
  private void awaitEpochs(List<WritableChain> ends) throws IOException {
    for (WritableChain end : ends) {
      if (!end.hasEpoch()) {
        throw new IOException(
            "chain "
                + end.file().id()
                + " has no epoch yet: its administrator must run this command to start the first"
                + " epoch; then run it again");
      }
      if (!end.hasFinalEpoch()) {
        println("Waiting until the first epoch of chain " + end.file().id() + " is final …");
        end.awaitFinalEpoch(
            new TimedWait(
                FINALITY_TIMEOUT, TransactionOptions.progress(out()), InstantSource.system()));
      }
    }
  }

  private void printNextStep(
      WritableChain administered,
      WritableChain other,
      boolean isConnectedHere,
      boolean isConnected) {
    if (isConnected) {
      println("The chains are connected. Next, at each validator: mallard check --live");
    } else if (!isConnectedHere) {
      println(
          "Chain "
              + administered.file().id()
              + " waits for chain "
              + other.file().id()
              + ". Next: the administrator there runs this command, then you run it again.");
    } else {
      println(
          "Chain "
              + administered.file().id()
              + " has registered the other chain. Next: the administrator there runs this command"
              + " too.");
    }
  }
}
