package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The arguments of the commands that add a token route or a gas pool to the chain files, or remove
 * one.
 */
final class ListingArguments extends CommandSupport {
  @Parameters(
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "The contract's address on any of its chains.")
  private BridgeAddress address = BridgeAddress.ZERO;

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of that chain (default: any known chain).")
  private @Nullable Long at;

  @Mixin private ChainOptions files = new ChainOptions();

  BridgeAddress address() {
    return address;
  }

  ChainOptions files() {
    return files;
  }

  /**
   * Returns the chains on which to look for the contract's address: the chain that {@code --at}
   * names, or else all.
   */
  List<ChainFile> candidates() throws IOException {
    return at == null ? files.chains().files() : List.of(files.chains().file(files.known(at)));
  }

  /**
   * Removes the address, and its counterparts on other chains, from the chain files.
   *
   * @param linked reads those counterparts, given the address's chain
   */
  void unlist(
      Function<ListedApplications, List<BridgeAddress>> kind,
      BiFunction<ListedApplications, BridgeAddress, ListedApplications> removal,
      IoFunction<RsmId, Map<RsmId, BridgeAddress>> linked)
      throws IOException {
    List<RsmId> listing =
        candidates().stream()
            .filter(file -> kind.apply(file.applications()).contains(address))
            .map(ChainFile::id)
            .toList();
    if (listing.isEmpty()) {
      throw new Refusal("the chain files do not list " + Eip55.checksummed(address));
    }
    Map<RsmId, BridgeAddress> contracts = new LinkedHashMap<>(Map.of(listing.getFirst(), address));
    try {
      contracts.putAll(linked.apply(listing.getFirst()));
    } catch (IOException failure) {
      warn("the linked contracts stay listed: " + failure.getMessage());
    }
    if (!listing.stream().allMatch(chain -> Objects.equals(contracts.get(chain), address))) {
      throw new Refusal(describeAmbiguous("contracts"));
    }
    files.requireWritable(contracts.keySet());
    for (Map.Entry<RsmId, BridgeAddress> one : contracts.entrySet()) {
      if (files.update(one.getKey(), listed -> removal.apply(listed, one.getValue()))) {
        println(
            Eip55.checksummed(one.getValue())
                + " on "
                + chainLabel(one.getKey())
                + " is no longer listed.");
      }
    }
    files.reportChanges();
  }

  String describeMissing(String kind) {
    return Eip55.checksummed(address)
        + " is not a release's "
        + kind
        + " for the Outbox of "
        + (at == null ? "any known chain" : chainLabel(at))
        + ": check the address and the chain files";
  }

  String describeAmbiguous(String kinds) {
    return "different "
        + kinds
        + " have the address "
        + Eip55.checksummed(address)
        + " on several chains: name the chain with --at";
  }
}
