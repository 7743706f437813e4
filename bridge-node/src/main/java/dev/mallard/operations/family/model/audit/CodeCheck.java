package dev.mallard.operations.family.model.audit;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;

/**
 * The result of comparing one contract's code with Mallard's releases.
 *
 * @param contract the contract's name or, for unknown code, its role
 * @param release a release that has this code
 * @param evmVersion the EVM version for which that code was compiled
 */
public record CodeCheck(
    String contract,
    BridgeAddress address,
    Status status,
    Optional<String> release,
    Optional<String> evmVersion) {
  /** How the code relates to the releases that this program knows. */
  public enum Status {
    /** A release has this code. */
    RELEASED,
    /** The code is unknown, but an operator or a later release may have supplied it. */
    UNKNOWN,
    /**
     * The contract is expected to have a release's code, but the RPC lacks its code, or it reports
     * a later version than this program knows.
     */
    UNVERIFIED,
    /** The code is unknown, and no honest deployment has it. */
    MISMATCH
  }

  /** Returns the release and the EVM version, for a table. */
  public String build() {
    return release
        .flatMap(name -> evmVersion.map(evm -> name + " (" + evm + ")"))
        .orElse("unknown");
  }

  /** Returns the finding that reports unknown code, or empty for a release's code. */
  public Optional<Finding> finding(String chain) {
    String subject = "the " + contract + " at " + address.toHex() + " on " + chain;
    AuditCode code = AuditCode.CONTRACT_CODE;
    return switch (status) {
      case RELEASED -> Optional.empty();
      case MISMATCH ->
          Optional.of(code.error(subject + " does not have the code of a Mallard release"));
      case UNVERIFIED ->
          Optional.of(
              code.unverified(
                  subject + " claims a later version, or the RPC lacks its code:",
                  "upgrade Mallard, or use another RPC"));
      case UNKNOWN ->
          Optional.of(
              code.warning(
                  subject + " matches no release that this program knows:",
                  "review its source, or upgrade Mallard"));
    };
  }
}
