package dev.mallard.bridge.family.model;

import dev.mallard.bridge.family.model.guide.OldContracts;
import java.util.List;
import java.util.Locale;

/**
 * The result of one check or comparison.
 *
 * @param part the stream, contracts, files or endpoint that it concerns; the check's name
 * @param remedy the action that resolves the finding; empty if the severity is {@code OK}
 * @param title the part in a sentence, which may have its chain's name
 */
public record Finding(
    Code code, Severity severity, String part, String detail, String remedy, String title) {
  public Finding(Code code, Severity severity, String part, String detail, String remedy) {
    this(code, severity, part, detail, remedy, part);
  }

  public Finding titled(String text) {
    return new Finding(code, severity, part, detail, remedy, text);
  }

  /**
   * Identifies what was checked, whatever the result. Decisions depend on the code and the
   * severity, never on the wording. Codes are released in JSON, and listed in
   * docs/reference/CODES.md.
   */
  public enum Code {
    // An endpoint of the local chain.
    RPC_RESPONSE,
    RPC_CHAIN_ID,
    RPC_PROBE,
    RPC_HEAD,
    RPC_FINALITY,
    CONNECTOR,

    // One deployment.
    CONTRACT_ADDRESS,
    CONTRACTS_VERSION,
    DEPLOYMENT,
    DEPLOYMENT_UNFINISHED,
    KNOWN_WEAKNESS,
    SHORTENED_DELAY,
    STAKE_MODULE,
    COUNCIL,

    // A connection between two chains.
    /** A step of {@code mallard connect} is outstanding, and nothing else is wrong. */
    CONNECT_UNFINISHED,
    NOT_COMPARED,
    SAME_CHAIN,
    REMOTE_ADDRESS,
    DIGEST_VERSION,
    TRUSTED_SET,
    TRUSTING_PERIOD,
    ACCUMULATOR,
    SOURCE_RULES,
    FREE_MESSAGES,
    ARRIVAL_GAS,

    // A node.
    CHAIN_SETTING,
    REMOTE_MISSING,
    BRIDGE_KEY,
    REGISTRY,
    MEMBERSHIP,
    BALANCE,
    INBOX,
    PEER,
    PRICE_FEED,
    ROUTES,
    NODE;

    /** Returns the code as JSON has it, such as {@code rpc-chain-id}. */
    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public static Finding ok(Code code, String part, String detail) {
    return new Finding(code, Severity.OK, part, detail, "");
  }

  /** Returns a warning for each known weakness of the contracts. */
  public static List<Finding> weaknesses(String part, OldContracts old, String remedy) {
    String prefix = "in version " + old.version() + ", ";
    return old.weaknesses().stream()
        .map(weakness ->
            new Finding(Code.KNOWN_WEAKNESS, Severity.WARNING, part, prefix + weakness, remedy))
        .toList();
  }

  public static Finding error(Code code, String part, String detail, String remedy) {
    return new Finding(code, Severity.ERROR, part, detail, remedy);
  }
}
