package dev.mallard.operations.family.model.deploy;

import dev.mallard.config.input.Urls;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of a deployment. An empty value selects the default, or what an earlier run has
 * deployed.
 *
 * @param file where the chain file belongs
 * @param existing the content of that file, if it exists
 * @param chain the id for a chain that has none of its own
 * @param profile the settings that override detected ones, by name
 */
public record DeployRequest(
    URI rpc,
    Path file,
    Optional<ChainDescriptor> existing,
    Optional<RsmId> chain,
    ChainListing listing,
    Map<String, String> profile,
    List<BridgeAddress> tokens,
    StakeChoice stake,
    Rules rules) {
  /**
   * The contracts' parameters. Amounts are in whole native tokens.
   *
   * @param guardian an address that is valid in the chain's notation
   * @param growth the period in which new bonds may increase the stake by a tenth; zero for no cap
   * @param windowRounds how long an accepted message can be executed
   */
  public record Rules(
      Optional<String> guardian,
      Optional<BigDecimal> bondMin,
      Optional<BigDecimal> stakeFloor,
      Optional<Duration> notice,
      Optional<Duration> growth,
      boolean needsAdmission,
      Optional<Long> windowRounds) {}

  /** Returns whether the RPC URL must be kept out of the chain file. */
  public boolean isRpcPrivate() {
    return listing.publicRpc().isPresent() || !rpc.equals(Urls.withoutSecrets(rpc));
  }

  /** Omits the URL, which may hold secrets. */
  @Override
  public String toString() {
    return "DeployRequest[file=" + file + "]";
  }
}
