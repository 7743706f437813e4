package dev.mallard.cli.ledger;

import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.share.Rules;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.config.input.PastedText;
import dev.mallard.node.provider.Ledgers;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard ledger} command, which sets up and connects a ledger (an etcd cluster or a
 * file). It takes the place of contract deployment for a chain without contracts.
 */
@Command(
    name = "ledger",
    description = {
      "Set up a chain without contracts: an etcd cluster, or a file.",
      "These commands need write access to it."
    },
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {LedgerInitCommand.class, LedgerStatusCommand.class},
    footer = {
      "",
      "  1. ledger init, run    start a node beside each member; for a file, also ledger members",
      "  2. ledger describe     each side writes a file for the other",
      "  3. ledger connect      each side registers the other's file",
      "  4. reconcile start, ledger publish or ledger send",
      "",
      "For a mirror, `mallard mirror start` does steps 2 to 4."
    })
public final class LedgerCommand extends CommandGroup {

  @Command(
      name = "members",
      description = {
        "Set a file's validators. An etcd cluster tracks its membership automatically.",
        "Run it again when they change, and once a year. More than half of them must be online."
      },
      mixinStandardHelpOptions = true)
  int members(
      @Mixin LedgerOptions ledgerOptions,
      @Option(
              names = "--id",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              required = true,
              description = "The chain's id.")
          long id,
      @Option(
              names = "--member",
              paramLabel = "KEY@HOST:PORT",
              required = true,
              description = "A node's bridge key and endpoint. Repeat for each node.")
          List<String> members)
      throws IOException {
    Map<BridgeAddress, String> nodes = new HashMap<>();
    for (String member : members) {
      int at = member.indexOf('@');
      BridgeAddress key = address("--member", member.substring(0, Math.max(0, at)));
      Endpoint endpoint =
          Endpoint.parse(PastedText.trim(member.substring(at + 1)))
              .orElseThrow(
                  () -> usageError("--member '" + member + "' does not end with host:port"));
      require(
          nodes.put(key, endpoint.toString()) == null, "--member names " + key.toHex() + " twice");
    }
    require(id > 0, "--id " + id + " must be greater than 0");
    if ("file".equals(ledgerOptions.url.getScheme())
        && Files.notExists(Path.of(ledgerOptions.url.getPath()))) {
      LogLedger.create(Path.of(ledgerOptions.url.getPath()));
    }
    try (LedgerDesk client =
        new LedgerDesk(new RsmId(id), Ledgers.open(ledgerOptions.url), InstantSource.system())) {
      if (client.ledger() instanceof EtcdLedger) {
        throw usageError("an etcd cluster needs no member list: start a node beside each member");
      }
      client.name(nodes);
      return done(
          "Chain "
              + id
              + " has "
              + Plural.of(nodes.size(), "member")
              + " in epoch "
              + client.table().table().epoch()
              + ".");
    } catch (IllegalArgumentException refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }

  @Command(
      name = "describe",
      description = "Print the file that another chain needs to connect to this one.",
      mixinStandardHelpOptions = true)
  int describe(@Mixin LedgerOptions ledgerOptions) throws IOException {
    return ledgerOptions.withClient(client -> done(LedgerFile.of(client).toToml().strip()));
  }

  @Command(
      name = "connect",
      description = {
        "Enable messages to and from another chain.",
        "Both chains must connect to each other.",
        "Run it again if the other chain's validator set is no longer trusted."
      },
      mixinStandardHelpOptions = true)
  int connect(
      @Mixin LedgerOptions ledgerOptions,
      @Parameters(
              index = "1",
              paramLabel = "CHAIN",
              converter = ChainSource.class,
              description =
                  "The other chain's file, from `mallard ledger describe` or `mallard deploy`."
                      + ChainSource.HELP)
          Path file)
      throws IOException {
    if (Files.notExists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    Optional<LedgerFile> ledger = LedgerFile.read(file);
    return ledgerOptions.withClient(client -> {
      NamedTable validators =
          ledger.isPresent()
              ? ledger.get().validators()
              : validatorsOf(ChainFile.read(file), client);
      RsmId other = validators.table().rsm();
      return done(
          client.connect(validators, ledger.isEmpty())
              ? "Chain "
                  + client.rsm()
                  + " trusts the "
                  + Plural.of(validators.table().size(), "validator")
                  + " of chain "
                  + other
                  + " now. The other side has to connect too."
              : "Chain "
                  + client.rsm()
                  + " knows epoch "
                  + client.link(other).believed().epoch()
                  + " of chain "
                  + other
                  + " already; nothing has changed.");
    });
  }

  private static NamedTable validatorsOf(ChainFile file, LedgerDesk client) throws IOException {
    try (ChainClient chain = ChainClient.connect(file)) {
      DeployedChain source = new DeployedChain(file, chain);
      Comparison.requireNoError(DeploymentCheck.run(source));
      Optional<NamedTable> first =
          client.links().containsKey(file.id()) ? Optional.empty() : source.firstSet(client.rsm());
      if (first.isPresent()) {
        return first.get();
      }
      return NamedTable.read(file.id(), Bytes.wrap(source.tableUpdate(source.finalEpoch())))
          .orElseThrow(() ->
              new IOException(
                  "the registry of chain " + file.id() + " has no valid validator set"));
    }
  }

  @Command(
      name = "publish",
      description = "Publish keys of an etcd cluster to a contract on a connected chain.",
      mixinStandardHelpOptions = true)
  int publish(
      @Mixin LedgerOptions ledgerOptions,
      @Option(
              names = "--contract",
              paramLabel = "ADDRESS",
              required = true,
              description =
                  "The contract. It receives and sends abi.encode(bytes key, bytes value, bool"
                      + " isDeleted).")
          String contract,
      @Option(
              names = "--out",
              paramLabel = "PREFIX",
              required = true,
              description =
                  "Each change under this prefix is sent to the contract, and becomes public.")
          String out,
      @Option(
              names = "--in",
              paramLabel = "PREFIX",
              required = true,
              description = "The keys that the contract sends are written under this prefix.")
          String in,
      @Option(
              names = "--gas",
              paramLabel = "N",
              defaultValue = "300000",
              description = "The gas limit of each message (default: ${DEFAULT-VALUE}).")
          long gas,
      @Option(
              names = "--with",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              description = LedgerOptions.WITH_DESCRIPTION)
          @Nullable Long with,
      @Mixin SenderOptions sender)
      throws IOException {
    return ledgerOptions.withClient(client -> {
      Sharing sharing = LedgerOptions.sharing(client, with);
      Rules rules = Rules.ofContract(address("--contract", contract), gas, Key.of(out), Key.of(in));
      sender.requireReliableWatches(sharing.capacity().status());
      sharing.declare(rules);
      return done(
          "The keys under " + out + " are now sent to the contract, followed by their changes.");
    });
  }

  /**
   * The risk that {@code unshare} requires the user to accept: the etcd cluster that replicates
   * another becomes writable, although its data may be incomplete.
   */
  enum UnshareRisk {
    UNPROMOTED_COPY;

    @Override
    public String toString() {
      return "unpromoted-copy";
    }
  }

  @Command(
      name = "unshare",
      description =
          "End a mirror, a reconciliation or a publication on this side. No key is deleted.",
      mixinStandardHelpOptions = true)
  int unshare(
      @Mixin LedgerOptions ledgerOptions,
      @Option(
              names = "--with",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              description = LedgerOptions.WITH_DESCRIPTION)
          @Nullable Long with,
      @Option(
              names = "--accept",
              paramLabel = "RISK",
              description =
                  "unpromoted-copy: make a mirror's copy writable although it may be incomplete.")
          @Nullable UnshareRisk accepted)
      throws IOException {
    return ledgerOptions.withClient(client -> {
      Sharing sharing = LedgerOptions.sharing(client, with);
      if (sharing.rules().isCopy() && accepted == null) {
        throw new IOException(
            ("chain " + client.rsm() + " is a copy, and would accept writes without the checks of")
                + " a promotion: run `mallard mirror promote` first, or pass --accept "
                + UnshareRisk.UNPROMOTED_COPY);
      }
      sharing.declare(Rules.of(Rules.Kind.NOTHING, List.of()));
      return done(
          "Chain " + client.rsm() + " no longer shares keys with chain " + sharing.other() + ".");
    });
  }

  @Command(
      name = "send",
      description = "Send a message to a connected file; etcd accepts only shared keys.",
      mixinStandardHelpOptions = true)
  int send(
      @Mixin LedgerOptions ledgerOptions,
      @Option(
              names = "--to",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              required = true,
              description = "The other chain.")
          long to,
      @Option(
              names = "--text",
              paramLabel = "TEXT",
              required = true,
              description = "The text of the message.")
          String text)
      throws IOException {
    LedgerMessage message =
        new LedgerMessage(
            BridgeAddress.ZERO,
            BridgeAddress.ZERO,
            0,
            Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
    return ledgerOptions.withClient(client ->
        done(
            "Sent as message "
                + client.rsm()
                + "-"
                + to
                + "-"
                + client.send(new RsmId(to), List.of(message))
                + "."));
  }
}
