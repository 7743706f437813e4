package dev.mallard.cli.governance;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the streams on which {@code mallard recover} works. */
final class StreamOptions {
  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "Only the streams from this chain, by name or ID (default: all).")
  private @Nullable Long from;

  @Mixin private BridgeOptions bridge = new BridgeOptions();

  /**
   * A direction from one EVM chain to another, which need not be connected. It is not a token
   * route.
   *
   * @param known the files of all chains that the command has found
   */
  record Route(ChainFile source, ChainFile destination, List<ChainDescriptor> known) {
    /** Returns whether another direction is between the same two chains, either way. */
    boolean joinsSameChains(Route other) {
      return Set.of(source.id(), destination.id())
          .equals(Set.of(other.source.id(), other.destination.id()));
    }

    String name() {
      return source.title() + " to " + destination.label();
    }
  }

  /**
   * Returns the selected pairs of a source and a destination chain, without a request to a chain.
   */
  List<Route> routes() throws IOException {
    Long only = from;
    List<ChainFile> chains = bridge.chains(only, null);
    List<ChainDescriptor> known = bridge.findDescriptors();
    List<Route> routes = new ArrayList<>();
    for (ChainFile source : chains) {
      for (ChainFile destination : chains) {
        if (!source.equals(destination) && (only == null || source.id().value() == only)) {
          routes.add(new Route(source, destination, known));
        }
      }
    }
    return routes;
  }

  /** Returns the error to throw if none of the selected pairs of chains is connected. */
  IOException notConnected() {
    Long only = from;
    return new IOException(
        only == null
            ? "these chains are not connected"
            : "none of these chains receives from " + chainLabel(only));
  }

  /** Returns the non-EVM chains, which the commands leave out. */
  List<RsmId> skipped() throws IOException {
    return bridge.skipped().stream().map(ChainDescriptor::id).toList();
  }

  Path folder() throws IOException {
    return bridge.folder();
  }
}
