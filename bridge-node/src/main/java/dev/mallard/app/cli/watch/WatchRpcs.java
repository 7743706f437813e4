package dev.mallard.app.cli.watch;

import dev.mallard.app.cli.ChainName;
import dev.mallard.app.cli.CommandSupport;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.chain.internal.QuorumSetting;
import dev.mallard.config.input.Urls;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the watcher's RPC endpoints. */
final class WatchRpcs extends CommandSupport {
  /** Each endpoint of one chain checks what each endpoint of the other shows. */
  @Option(
      names = "--rpc",
      paramLabel = "NAME=URL",
      description =
          "An RPC endpoint of the chain with this name or number, in place of the one in its file. Repeat it for more endpoints.")
  private List<String> urls = List.of();

  @Option(
      names = "--rpc-quorum",
      paramLabel = "N",
      description = "How many endpoints of each chain must agree (default: ${DEFAULT-VALUE}).")
  private int quorum = 1;

  int quorum() {
    require(quorum >= 1, "--rpc-quorum must be at least 1");
    return quorum;
  }

  /** Returns a chain's file once for each of its endpoints. */
  List<ChainDescriptor> endpoints(ChainDescriptor chain, List<ChainDescriptor> known) {
    List<URI> own = new ArrayList<>();
    for (String text : urls) {
      String[] parts = text.split("=", 2);
      require(
          parts.length == 2 && !parts[0].contains("://"),
          "--rpc needs its chain, as in " + chain.id() + "=http://127.0.0.1:8545");
      try {
        long id = ChainName.resolve(parts[0], known);
        require(
            known.stream().anyMatch(file -> file.id().value() == id),
            "--rpc names chain " + id + ", which is not watched");
        if (id == chain.id().value()) {
          own.add(Urls.parse(parts[1], Urls.HTTP));
        }
      } catch (IllegalArgumentException invalid) {
        throw usageError("--rpc: " + invalid.getMessage());
      }
    }
    require(
        !QuorumSetting.hasDuplicate(own), "--rpc lists an endpoint of " + chain.label() + " twice");
    require(
        own.size() <= QuorumSetting.URLS_MAX,
        "--rpc lists more than " + QuorumSetting.URLS_MAX + " endpoints of " + chain.label());
    List<ChainDescriptor> files =
        own.isEmpty() ? List.of(chain) : own.stream().map(chain::withRpc).toList();
    require(
        files.size() >= quorum(),
        "--rpc-quorum "
            + quorum
            + " needs as many --rpc endpoints of "
            + chain.label()
            + ", which has "
            + files.size());
    return files;
  }
}
