package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.certify.SigningDomain;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainFiles;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.validator.EpochFees;
import dev.mallard.evm.validator.FeeAccount;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code mallard validator fees}. */
@Command(
    name = "fees",
    description = {
      "Show the fees that a validator has earned on each remote chain, and claim them.",
      "They are paid to the bridge key's account there; --key pays the gas."
    },
    footer = {
      "",
      "Without node.toml, give --bridge-key, and the chains with --chain or --dir.",
      "If one chain fails, it goes on with the others and exits with 1."
    })
final class ValidatorFeesCommand implements Callable<Integer> {
  /** Epochs that one run reads on each chain. */
  private static final long EPOCHS_MAX = 1_000;

  private final Terminal terminal;
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConfigOptions config = new ConfigOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  @Option(
      names = "--bridge-key",
      converter = Converters.Address.class,
      paramLabel = "ADDRESS",
      description = "Whose fees, for example a former key's (default: this node's).")
  private Optional<BridgeAddress> chosenKey = Optional.empty();

  @Option(
      names = "--to-epoch",
      paramLabel = "EPOCH",
      description =
          "The last of the " + EPOCHS_MAX + " epochs that are read (default: the newest).")
  private Optional<Long> toEpoch = Optional.empty();

  @Option(names = "--claim", description = "Claims what is due, with one transaction an epoch.")
  private boolean claims;

  @Option(
      names = "--include-small",
      description = "Also claims amounts that are below the gas cost of their claim.")
  private boolean includesSmall;

  @Mixin private TransactionOptions options = new TransactionOptions();
  @Mixin private JsonOption json = new JsonOption();

  private final JsonArray accounts = new JsonArray();
  private final JsonArray errors = new JsonArray();
  private final JsonArray notes = new JsonArray();

  private Optional<BridgeKey> payer = Optional.empty();

  ValidatorFeesCommand(Terminal terminal, Map<String, String> environment) {
    this.terminal = terminal;
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    Optional<BridgeAddress> key = chosenKey;
    if (toEpoch.filter(epoch -> epoch < 1).isPresent()) {
      throw new ParameterException(spec.commandLine(), "--to-epoch: the first epoch is 1");
    }
    boolean isOwn =
        spec.commandLine().getParseResult().hasMatchedOption("--config")
            || (Files.exists(config.file()) && (key.isEmpty() || !bridge.isChosen()));
    if (!claims) {
      new Arguments(spec).warnOfUnused("without --claim", TransactionOptions.NAMES);
      new Arguments(spec).warnOfUnused("without --claim", "--include-small");
    }
    if (!isOwn) {
      new Arguments(spec).warnOfUnused("without a node.toml", "--set");
      return ofFiles(
          key.orElseThrow(() ->
              new IOException(
                  "there is no node.toml here: name one with --config, or a validator with --bridge-key")));
    }
    Optional<NodeConfig> node = config.read(environment, spec.commandLine().getErr());
    if (node.isEmpty()) {
      return ExitCode.CONFIG;
    }
    return ofNode(
        node.get(),
        key.isPresent()
            ? key.get()
            : node.get().identity().key().open(SignatureSchemes.fastest()).address());
  }

  private int ofNode(NodeConfig node, BridgeAddress key) throws IOException {
    List<ChainFile> chosen = bridge.isChosen() ? bridge.found() : List.of();
    List<ChainFile> configured = ChainFiles.read(node);
    List<FeeChain> chains = new ArrayList<>();
    for (NodeConfig.Remote remote : node.remotes()) {
      if (remote.inbox().equals(SigningDomain.ofLedger(remote.id()).inbox())) {
        note("Chain " + remote.id() + " has no contracts, and pays no fees.");
      } else {
        chains.add(FeeChain.of(remote, chosen, configured));
      }
    }
    return visit(chains, key, (chain, client) -> List.of(node.chain().id()));
  }

  /** Nothing says which chain the key validates, so all that are connected are tried. */
  private int ofFiles(BridgeAddress key) throws IOException {
    List<FeeChain> chains = bridge.found().stream().map(FeeChain::of).toList();
    if (chains.isEmpty()) {
      throw new IOException("fees are held on the remote chain: give its file with --chain");
    }
    return visit(
        chains,
        key,
        (chain, client) -> {
          List<RsmId> homes = FeeAccount.earners(client, chain.inbox());
          if (homes.isEmpty()) {
            note("Chain " + chain.id() + " is not connected to any chain.");
          }
          for (RsmId other : homes) {
            if (chains.stream().noneMatch(given -> given.id().equals(other))) {
              note("Fees held on chain " + other + " are not shown: add its file with --chain.");
            }
          }
          return homes;
        });
  }

  /** The chains as whose validator the key may have earned on a chain. */
  @FunctionalInterface
  private interface Homes {
    List<RsmId> on(FeeChain chain, ChainClient client) throws IOException;
  }

  private int visit(List<FeeChain> chains, BridgeAddress key, Homes homes) throws IOException {
    payer = claims ? Optional.of(options.open(terminal)) : Optional.empty();
    out().println("Fees of bridge key " + key.toHex() + ", in the paying chain's native tokens.");
    boolean isComplete = true;
    for (FeeChain chain : chains) {
      out().println();
      try (ChainClient client = chain.connect()) {
        for (RsmId home : homes.on(chain, client)) {
          isComplete &= settle(client, home, FeeAccount.open(client, chain.inbox(), home, key));
        }
      } catch (IOException failed) {
        isComplete = false;
        errors.add("chain " + chain.id() + ": " + failed.getMessage());
        out().flush();
        spec.commandLine().getErr().println("chain " + chain.id() + ": " + failed.getMessage());
        spec.commandLine().getErr().flush();
      }
    }
    out().flush();
    json.print(
        new JsonObject()
            .put("ok", isComplete)
            .put("bridgeKey", key.toHex())
            .put("accounts", accounts)
            .put("notes", notes)
            .put("errors", errors));
    return isComplete ? ExitCode.OK : ExitCode.FAILED;
  }

  /** Shows an account and claims it if asked; false if the user declined. */
  private boolean settle(ChainClient client, RsmId home, FeeAccount account) throws IOException {
    String title = "On chain " + client.chainId() + ", as a validator of chain " + home;
    long last = toEpoch.isPresent() ? toEpoch.get() : account.newestEpoch();
    if (last <= 0) {
      note(title + ": the chains are not connected.");
      return true;
    }
    long first = Math.max(1, last - EPOCHS_MAX + 1);
    List<EpochFees> earned = account.read(first, last);
    JsonObject row =
        new JsonObject()
            .put("chain", client.chainId())
            .put("validatorOf", home.value())
            .put("firstEpoch", first)
            .put("lastEpoch", last)
            .put("due", due(earned))
            .put("claimed", "0")
            .put("epochs", JsonOption.array(earned, ValidatorFeesCommand::describe));
    accounts.add(row);
    String epochs = last == 1 ? ", epoch 1:" : ", epochs " + first + " to " + last + ":";
    out().println(title + epochs + (earned.isEmpty() ? " nothing earned." : ""));
    if (!earned.isEmpty()) {
      FeesText.table(earned).forEach(out()::println);
    }
    if (first > 1) {
      out().println("Older epochs were not read: add --to-epoch " + (first - 1) + " for them.");
    }
    List<EpochFees> due = earned.stream().filter(fees -> fees.due().signum() > 0).toList();
    if (due.isEmpty()) {
      return true;
    }
    if (payer.isEmpty()) {
      out().println("To claim what is due, add --claim --key FILE.");
      return true;
    }
    return claim(client, account, due, payer.get(), row);
  }

  private static String due(List<EpochFees> epochs) {
    return epochs.stream().map(EpochFees::due).reduce(BigInteger.ZERO, BigInteger::add).toString();
  }

  private static JsonObject describe(EpochFees fees) {
    return new JsonObject()
        .put("epoch", fees.epoch())
        .put("byStake", fees.byStake().toString())
        .put("forDeliveries", fees.forDeliveries().toString())
        .put("paid", fees.paid().toString())
        .put("due", fees.due().toString());
  }

  private boolean claim(
      ChainClient client, FeeAccount account, List<EpochFees> due, BridgeKey from, JsonObject row)
      throws IOException {
    BigInteger least = includesSmall ? BigInteger.ZERO : account.claimCost();
    List<EpochFees> small = due.stream().filter(fees -> fees.due().compareTo(least) < 0).toList();
    List<EpochFees> worthwhile = due.stream().filter(fees -> !small.contains(fees)).toList();
    if (!small.isEmpty()) {
      out()
          .println(
              "Skipping "
                  + (small.size() == 1 ? "1 epoch" : small.size() + " epochs")
                  + " with less due than the "
                  + TransactionOptions.coins(least)
                  + " native tokens that a claim may cost; --include-small claims that too.");
    }
    if (worthwhile.isEmpty()) {
      return true;
    }
    TransactionOptions.End end =
        options.carryOut(
            List.of(account.claim(Wallet.open(client, from), worthwhile)), terminal, out());
    if (end == TransactionOptions.End.DONE) {
      row.put("claimed", due(worthwhile));
      out()
          .println(
              "Claimed "
                  + FeesText.sum(worthwhile, EpochFees::due)
                  + " native tokens for the bridge key's account on chain "
                  + client.chainId()
                  + ".");
    }
    return end != TransactionOptions.End.REFUSED;
  }

  private void note(String line) {
    out().println(line);
    notes.add(line);
  }

  /** With {@code --json} a claim still shows its plan and its transactions, on standard error. */
  private PrintWriter out() {
    return claims && json.isChosen() ? spec.commandLine().getErr() : json.text();
  }
}
