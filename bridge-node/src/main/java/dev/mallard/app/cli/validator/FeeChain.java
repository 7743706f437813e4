package dev.mallard.app.cli.validator;

import dev.mallard.config.NodeConfig;
import dev.mallard.family.Families;
import dev.mallard.family.Family;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.validator.FeeLedger;
import dev.mallard.family.validator.Validators;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chain whose Outbox may hold a validator's fees, and the RPC endpoints that reach it.
 *
 * @param rpcUrls the endpoints in the order in which they are tried; may be empty
 */
record FeeChain(
    Family family,
    RsmId id,
    BridgeAddress inbox,
    List<URI> rpcUrls,
    Optional<ChainDescriptor> file) {
  FeeChain {
    rpcUrls = List.copyOf(rpcUrls);
  }

  static FeeChain of(ChainDescriptor file) {
    return new FeeChain(
        Families.of(file), file.id(), file.inbox(), List.of(file.rpc()), Optional.of(file));
  }

  /**
   * Returns the Inbox address and RPC endpoints of a remote chain in a node's configuration.
   *
   * @param chosen the chain files given on the command line, which take precedence over the
   *     configuration
   * @param configured the chain files that the configuration names
   */
  static FeeChain of(
      NodeConfig.Remote remote, List<ChainDescriptor> chosen, List<ChainDescriptor> configured)
      throws IOException {
    Optional<ChainDescriptor> file = ChainDescriptor.find(configured, remote.id());
    List<URI> urls =
        Stream.concat(
                remote.registry().stream().flatMap(registry -> registry.rpcUrls().stream()),
                file.map(ChainDescriptor::rpc).stream())
            .distinct()
            .toList();
    Family family =
        file.map(Families::of)
            .or(() -> Families.named(remote.family()))
            .orElseThrow(() ->
                new IOException(
                    "this command does not support the family of chain " + remote.id()));
    return ChainDescriptor.find(chosen, remote.id())
        .map(FeeChain::of)
        .orElse(new FeeChain(family, remote.id(), remote.inbox(), urls, file));
  }

  /** Returns why the chain has no fees of earlier epochs, or empty if it keeps them. */
  Optional<String> whyNoHistory() {
    return family.validators().whyUnsupported(Validators.Feature.FEE_HISTORY);
  }

  /** Connects to the first RPC endpoint that responds with this chain's ID. */
  FeeLedger connect() throws IOException {
    IOException failure =
        new IOException("no RPC endpoint is configured: give the chain's file with --chain");
    for (URI url : rpcUrls) {
      try {
        return family.validators().openFees(id, inbox, url, file);
      } catch (IOException unreachable) {
        failure = unreachable;
      }
    }
    throw failure;
  }

  /** Returns the native token, with its symbol if the chain's file is known. */
  Currency currency() {
    return file.map(family::currency).orElseGet(family::currency);
  }
}
