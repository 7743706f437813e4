package dev.mallard.operations.family.model.deploy;

import dev.mallard.operations.family.model.guide.StakeSource;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of checking whether a chain can run a bridge, before any contract is deployed.
 *
 * @param headline names the chain and its node
 * @param chain the chain id; empty if it is chosen at deployment
 * @param client the node's name and version; empty if it does not report them
 * @param gasPrice in wei; empty on a chain without gas
 * @param profile the detected properties by name, in display order
 * @param warnings the conditions that may delay a bridge
 * @param problems the reasons why a bridge cannot run, each with its remedy
 */
public record Assessment(
    String headline,
    Optional<Long> chain,
    String client,
    Optional<BigInteger> gasPrice,
    Map<String, Setting> profile,
    ValidatorSource validators,
    List<String> warnings,
    List<String> problems) {
  /** A property, and how it was determined. */
  public record Setting(Optional<String> value, String evidence) {}

  /**
   * Where the bridge's validators can come from.
   *
   * @param kind the chain's own source of validators, if the bridge can use it
   * @param failure why the source could not be detected
   */
  public record ValidatorSource(
      String advice, Optional<StakeSource> kind, Optional<String> failure) {}
}
