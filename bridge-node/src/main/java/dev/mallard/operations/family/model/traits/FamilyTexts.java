package dev.mallard.operations.family.model.traits;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A family's constant words, configuration keys and advice.
 *
 * @param addressLabel introduces the family's address in the list of a key's addresses
 * @param addressPattern a regular expression that matches its addresses, even mistyped ones
 * @param endpointName the word for one of its chain nodes in checks and keys, such as "rpc"
 * @param contractKeySuffix follows a contract's name in the keys of node.toml
 * @param ownOptions the command-line options that it supports, and some other family does not
 * @param nextSteps the lines that tell the operator of a new node how to join
 * @param keyWarning a restriction on the use of a new bridge key
 * @param unsupported for each feature that it lacks, the end of the refusal: the reason, or what to
 *     do instead
 */
public record FamilyTexts(
    String addressLabel,
    String addressPattern,
    String endpointName,
    String contractKeySuffix,
    List<String> ownOptions,
    List<String> nextSteps,
    Optional<String> keyWarning,
    Map<Feature, String> unsupported) {
  /** An operation that a family may refuse before any chain is opened. */
  public enum Feature {
    KEY_ROTATION,
    AUTHORIZATIONS,
    KEY_REUSE_SEARCH,
    FEE_HISTORY,
    FEES_WITHOUT_CHAIN_FILE,
    /** A transfer that calls its recipient, with this family at either end. */
    RECIPIENT_CALLS,
    /** Printing the contract calls of a transfer, for another wallet to make. */
    PRINTED_CALLS,
    /** Opting in to a token. The refusal says what the family's accounts do instead. */
    OPT_IN,
    /** {@code mallard recover}. The refusal only names the instructions to follow instead. */
    RECOVERY
  }

  /** Returns the key of {@code [chain]} that lists the URLs of the operator's chain nodes. */
  public String urlsKey() {
    return endpointName + "-urls";
  }

  /** Returns the key of node.toml that names the local "inbox" or "registry". */
  public String configKey(String contract) {
    return "chain." + contract + contractKeySuffix;
  }

  /** Returns why the family lacks a feature and what to do instead, or empty if it has it. */
  public Optional<String> whyUnsupported(Feature feature) {
    return Optional.ofNullable(unsupported.get(feature));
  }
}
