package dev.mallard.chain.evm;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * The result of detecting an EVM chain's settings and checking whether a bridge can run on it.
 *
 * @param client the chain node's name and version; empty if it does not report them
 * @param profile the detected settings with the configured overrides applied; finality is absent if
 *     it is unknown
 * @param evidence how each setting was determined
 * @param gasPrice the base fee plus the suggested tip, in wei
 * @param problems the reasons why a bridge cannot run on the chain, each with its remedy
 * @param warnings the conditions that may delay a bridge
 */
public record ProbeReport(
    String client,
    ChainProfile profile,
    Map<ProfileKey, String> evidence,
    BigInteger gasPrice,
    List<String> problems,
    List<String> warnings) {
  public ProbeReport {
    evidence = Map.copyOf(evidence);
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /**
   * Returns those detected settings that must be written to the chain file: instant finality, a
   * transaction size limit below geth's, and the absence of empty blocks. A running bridge node
   * cannot detect the finality or the size limit by itself, and detects the absence of empty blocks
   * only on Avalanche.
   */
  public ChainProfile toRecord() {
    ChainProfile recorded = profile.isFinalityInstant() ? ChainProfile.INSTANT : ChainProfile.NONE;
    if (profile.transactionBytesMax() < recorded.transactionBytesMax()) {
      recorded = recorded.with(ProfileKey.TRANSACTION_BYTES_MAX, profile.transactionBytesMax());
    }
    return profile.hasEmptyBlocks().orElse(true)
        ? recorded
        : recorded.with(ProfileKey.EMPTY_BLOCKS, false);
  }
}
