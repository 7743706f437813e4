package dev.mallard.chain.evm;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * What a probe has found out about a chain.
 *
 * @param client the chain node's name and version; empty if it does not tell
 * @param profile what was detected, with the overrides on top; finality is absent if it is unknown
 * @param evidence how each setting was found
 * @param gasPrice base fee and suggested tip together, in wei
 * @param problems why a bridge cannot run there, each with its remedy
 * @param warnings what may delay a bridge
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

  /** The settings that belong in a file, because a running node does not detect them. */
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
