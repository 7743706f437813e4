package dev.mallard.cli.watch;

import dev.mallard.chain.internal.QuorumSetting;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.Urls;
import dev.mallard.operations.family.chain.ChainDescriptor;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the watcher's RPC endpoints. */
final class WatchRpcs extends CommandSupport {
  /**
   * The RPC endpoints of all chains. Each endpoint of one chain checks the entries that each
   * endpoint of a connected chain reports as accepted.
   */
  @Option(
      names = "--rpc",
      paramLabel = "NAME=URL",
      description =
          "An RPC endpoint that you trust, of the chain with this name or number. Each chain needs one. Repeat it for more endpoints.")
  private List<String> urls = List.of();

  @Option(
      names = "--rpc-quorum",
      paramLabel = "N",
      description =
          "How many endpoints of each chain must agree (default: a majority; required if a chain has"
              + " two endpoints, or if the chains' majorities differ).")
  private @Nullable Integer quorum;

  /**
   * Returns how many of a chain's RPC endpoints must agree, and fails unless each of these chains
   * has enough endpoints.
   */
  int quorum(List<ChainDescriptor> chains) {
    require(quorum == null || quorum >= 1, "--rpc-quorum must be at least 1");
    List<Integer> counts = chains.stream().map(chain -> endpoints(chain, chains).size()).toList();
    for (int i = 0; i < chains.size(); i++) {
      ChainDescriptor chain = chains.get(i);
      require(
          counts.get(i) > 0,
          ("give --rpc "
                  + chain.id()
                  + "=URL, an endpoint of "
                  + chain.label()
                  + " that you trust:")
              + " a false one can hide a forgery, cause a pause, or have a forged payout confirmed");
      require(
          quorum == null || counts.get(i) >= quorum,
          ("--rpc-quorum " + quorum + " needs as many --rpc endpoints of " + chain.label())
              + (", which has " + counts.get(i)));
    }
    return quorum != null ? quorum : majority(counts);
  }

  private int majority(List<Integer> counts) {
    require(
        !counts.contains(2),
        "two --rpc endpoints have no majority, so choose: with --rpc-quorum 2 the watcher is blind while"
            + " either is down, and with --rpc-quorum 1 either can deceive it. Or give a third endpoint");
    List<Integer> majorities = counts.stream().map(count -> count / 2 + 1).distinct().toList();
    require(
        majorities.size() == 1,
        "one quorum applies to all chains, but their --rpc endpoints have different majorities: give"
            + " each chain as many endpoints, or choose with --rpc-quorum");
    return majorities.getFirst();
  }

  /**
   * Returns a copy of a chain's file for each of its {@code --rpc} endpoints, with that endpoint's
   * URL.
   */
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
    return own.stream().map(chain::withRpc).toList();
  }
}
