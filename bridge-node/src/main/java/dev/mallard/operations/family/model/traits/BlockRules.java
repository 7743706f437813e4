package dev.mallard.operations.family.model.traits;

/**
 * The bounds within which a chain's nodes usually serve its blocks.
 *
 * @param blocksPerQuery the most blocks whose events one request should cover. If it is 1, a bridge
 *     node does not monitor fees
 * @param blocksKept how many recent blocks a chain node keeps, unless it is an archive node
 * @param lookupsMax how many transactions a bridge node may look up at once for third parties
 * @param catchUpRate the seconds of block time per second above which timestamps are catching up
 *     after a halt. It is infinite if the first block after a halt has the present time
 */
public record BlockRules(int blocksPerQuery, long blocksKept, int lookupsMax, double catchUpRate) {
  /**
   * The rules of EVM chains. They also apply to systems without contracts, such as etcd, and to
   * plug-in connectors.
   */
  public static final BlockRules DEFAULT =
      new BlockRules(
          /* blocksPerQuery= */ 2_000,
          /* blocksKept= */ Long.MAX_VALUE,
          /* lookupsMax= */ 4,
          /* catchUpRate= */ Double.POSITIVE_INFINITY);
}
