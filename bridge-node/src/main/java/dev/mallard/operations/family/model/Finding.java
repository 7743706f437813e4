package dev.mallard.operations.family.model;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * The result of one check: what was found, how severe it is, and what to do about it (ADR 44).
 *
 * <p>Its own JSON is an element of {@code checks} in the output of {@code mallard check}. An area
 * whose documented JSON has other fields converts it to a record of that shape.
 *
 * @param code the id of a {@link FindingCode}. It is text, because a node of another release may
 *     report codes that this one does not know
 * @param name the stream, contracts, files or endpoint that was checked; empty if the detail says
 *     it
 * @param remedy the action that resolves the finding; empty if none is needed or known
 * @param title the name as people see it, which may have the name of its chain
 */
@JsonPropertyOrder({"code", "name", "result", "detail", "remedy"})
public record Finding(
    String code,
    @JsonIgnore Severity severity,
    String name,
    String detail,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String remedy,
    @JsonIgnore String title) {
  public Finding(FindingCode code, Severity severity, String name, String detail, String remedy) {
    this(code.id(), severity, name, detail, remedy, name);
  }

  /**
   * The codes of configuration checks, which say what was checked, whatever the result. They are
   * released in JSON, and listed in docs/reference/CODES.md.
   */
  public enum Code implements FindingCode {
    // Checks of an RPC endpoint of the local chain.
    RPC_RESPONSE,
    RPC_CHAIN_ID,
    RPC_PROBE,
    RPC_HEAD,
    RPC_FINALITY,
    CONNECTOR,

    // Checks of the contracts on one chain.
    CONTRACT_ADDRESS,
    CONTRACTS_VERSION,
    DEPLOYMENT,
    DEPLOYMENT_UNFINISHED,
    KNOWN_WEAKNESS,
    SHORTENED_DELAY,
    STAKE_MODULE,
    COUNCIL,

    // Checks of a connection between two chains.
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

    // Checks of a bridge node.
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
    NODE
  }

  public static Finding ok(Code code, String name, String detail) {
    return new Finding(code, Severity.OK, name, detail, "");
  }

  public static Finding pending(Code code, String name, String detail) {
    return new Finding(code, Severity.PENDING, name, detail, "");
  }

  public static Finding warning(Code code, String name, String detail, String remedy) {
    return new Finding(code, Severity.WARNING, name, detail, remedy);
  }

  public static Finding error(Code code, String name, String detail, String remedy) {
    return new Finding(code, Severity.ERROR, name, detail, remedy);
  }

  public static Finding error(Code code, String name, IOException cause, String remedy) {
    return error(code, name, String.valueOf(cause.getMessage()), remedy);
  }

  public Finding withDetail(String text) {
    return new Finding(code, severity, name, text, remedy, title);
  }

  public Finding withRemedy(String text) {
    return new Finding(code, severity, name, detail, text, title);
  }

  public Finding withSeverity(Severity level) {
    return new Finding(code, level, name, detail, remedy, title);
  }

  public Finding named(String text) {
    return new Finding(code, severity, text, detail, remedy, text);
  }

  public Finding titled(String text) {
    return new Finding(code, severity, name, detail, remedy, text);
  }

  /**
   * Returns this finding with a chain appended to its name, such as "registry of". The name in JSON
   * gets the chain's id, and the title for people gets the chain's label.
   */
  public Finding about(Object chain) {
    return new Finding(
        code, severity, name + " chain " + chain, detail, remedy, name + " " + chainLabel(chain));
  }

  public boolean is(FindingCode check) {
    return code.equals(check.id());
  }

  /** Returns whether the finding fails a command or makes a node unready, which no warning does. */
  public boolean fails() {
    return severity.compareTo(Severity.WARNING) > 0;
  }

  /** Returns whether a user can override the failure with {@code --accept} and its code. */
  public boolean canBeAccepted() {
    return severity == Severity.RISK;
  }

  @JsonProperty
  String result() {
    return fails() ? "failure" : severity.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the title and the detail. */
  public String summary() {
    return title + ": " + detail;
  }

  public String summaryAndRemedy() {
    return summary() + "; " + remedy;
  }

  /**
   * Returns the title, the detail and the remedy as running text, as an audit reports them. The
   * detail ends with the colon or semicolon that leads to a remedy.
   */
  public String sentence() {
    return (title.isEmpty() ? detail : summary()) + (remedy.isEmpty() ? "" : " " + remedy);
  }

  /** Returns the {@link #sentence} of each finding that has the given severity. */
  public static List<String> sentences(List<Finding> findings, Severity severity) {
    return findings.stream()
        .filter(one -> one.severity == severity)
        .map(Finding::sentence)
        .toList();
  }

  /** Returns the summary in a list of checks, followed by the remedy of a warning or failure. */
  public List<String> lines() {
    return switch (severity) {
      case OK -> List.of("ok    " + summary());
      case PENDING -> List.of("pending " + summary());
      case WARNING -> List.of("WARN  " + summary(), "      -> " + remedy);
      case UNVERIFIED, INCOMPLETE, RISK, ERROR ->
          List.of("FAIL  " + summary(), "      -> " + remedy);
    };
  }
}
