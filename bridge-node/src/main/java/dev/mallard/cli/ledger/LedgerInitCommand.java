package dev.mallard.cli.ledger;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.ListenOptions;
import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.node.provider.Ledgers;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard ledger init}: creates the bridge key and configuration of a node for a ledger. */
@Command(
    name = "init",
    description = {
      "Create the key and node.toml of a node beside an etcd member or a file.",
      "Existing files are kept."
    })
final class LedgerInitCommand extends BaseCommand {
  @Mixin private LedgerOptions ledgerOptions = new LedgerOptions();

  @Option(
      names = "--id",
      paramLabel = "ID",
      converter = LedgerOptions.ChainId.class,
      required = true,
      description =
          "This cluster's chain ID. It must be the same on all its nodes, and differ from every"
              + " other chain's.")
  private long id;

  @Option(
      names = "--endpoint",
      paramLabel = "HOST:PORT",
      required = true,
      description = "The address at which the nodes of both sides reach this node.")
  private String endpoint = "";

  @Option(
      names = "--remote",
      paramLabel = "CHAIN",
      required = true,
      converter = ChainSource.OrText.class,
      description =
          "A remote chain: its ID and some of its nodes, as in 2@b1:7001,b2:7001, or its file."
              + " Repeatable."
              + ChainSource.HELP)
  private List<String> remotes = List.of();

  @Option(
      names = "--protection",
      paramLabel = "KIND",
      description =
          "'signed' (default). Clusters of one owner may instead use 'encrypted' (TLS, no"
              + " signatures) or 'plain' (neither). It must be the same on all nodes.")
  private Protection protection = Protection.SIGNED;

  @Mixin private ListenOptions listen = new ListenOptions();

  @Override
  public Integer call() throws IOException {
    require(id > 0, "--id " + id + " must be greater than 0");
    Endpoint advertised = listen.endpoint(endpoint);
    // Opening the ledger fails early if its URL refers to a missing file.
    Ledgers.open(ledgerOptions.url).close();
    StringBuilder remoteSections = new StringBuilder();
    for (String remote : remotes) {
      remoteSections.append(remoteSection(remote));
    }
    NodeFolder node = listen.folder();
    BridgeKey key = node.makeKey(SignatureSchemes.fastest(), BridgeKeystore.WORK);
    boolean isNew =
        node.writeConfig(
            NodeFolder.configOf(
                new RsmId(id),
                ledgerOptions.url,
                remoteSections.toString(),
                protection,
                advertised,
                listen.host(),
                listen.apiPort()));
    return done(
        "The bridge key is " + key.address().toHex() + ".",
        node.config()
            + (isNew
                ? " is written."
                : " already exists and was not changed. It must contain:\n" + remoteSections),
        "Next: mallard run --config "
            + node.config()
            + ". Repeat these steps beside every other member.");
  }

  private String remoteSection(String text) throws IOException {
    Path file = Path.of(text);
    if (Files.exists(file)) {
      Optional<LedgerFile> ledger = LedgerFile.read(file);
      return ledger.isPresent()
          ? NodeFolder.remoteOf(ledger.get().id(), ledger.get().contacts())
          : NodeFolder.remoteOf(ChainFile.read(file));
    }
    String[] parts = text.split("@", 2);
    boolean hasId =
        parts.length == 2 && parts[0].matches("[1-9][0-9]{0,17}") && Long.parseLong(parts[0]) != id;
    List<Endpoint> contacts =
        LedgerFile.endpoints(hasId ? parts[1] : "")
            .orElseThrow(() ->
                usageError(
                    "--remote '" + text + "' is neither a file nor another chain's ID@HOST:PORT"));
    return NodeFolder.remoteOf(RsmId.parse(parts[0]), contacts);
  }
}
