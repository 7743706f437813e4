package dev.mallard.evm.deploy;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the connection between two chains. It compares each chain's record of the other
 * (contract addresses, validator set and accumulator) with the other chain's own state. It sends no
 * transaction, and trusts both RPC nodes.
 */
public final class ConnectionComparison {
  /** The remedy for every finding that only means that the connection is not finished yet. */
  public static final String CONNECT = "the administrators run `mallard connect` in turn";

  private static final String WRONG_ADDRESS =
      "check both chain files; if they are right, this connection cannot work: deploy again";
  private static final String FORGED =
      "check that both RPC nodes are in sync; if they are, see the runbook in docs/SECURITY.md";

  /** The severity of a finding, from the least to the most severe. */
  public enum Severity {
    /** The compared values match. */
    OK,
    /** The bridge may work, but has a weakness that holders should know about. */
    WARNING,
    /** Messages cannot pass until {@code mallard connect} has finished. */
    INCOMPLETE,
    /** The two chains disagree, or a chain file disagrees with its chain. */
    ERROR
  }

  /**
   * The result of one comparison.
   *
   * @param part the stream, contracts or files that were compared
   * @param remedy the action that resolves the finding; empty if the severity is {@code OK}
   */
  public record Finding(Severity severity, String part, String detail, String remedy) {}

  private final DeployedChain source;
  private final DeployedChain destination;
  private final List<Finding> findings;

  private ConnectionComparison(
      DeployedChain source, DeployedChain destination, List<Finding> findings) {
    this.source = source;
    this.destination = destination;
    this.findings = findings;
  }

  /**
   * Checks each deployment with {@link DeploymentCheck} and, unless that finds an error, compares
   * the streams in both directions.
   *
   * @throws IOException if a chain is unreachable
   */
  public static List<Finding> compare(DeployedChain one, DeployedChain other) throws IOException {
    return compare(one, other, true);
  }

  /**
   * Checks both deployments, and compares each chain's record of the other's contract addresses and
   * validator set with the real ones. Unlike {@link #compare}, it does not compare the
   * accumulators.
   */
  public static List<Finding> compareBindings(DeployedChain one, DeployedChain other)
      throws IOException {
    return compare(one, other, false);
  }

  private static List<Finding> compare(
      DeployedChain one, DeployedChain other, boolean withAccumulators) throws IOException {
    List<Finding> findings = new ArrayList<>(DeploymentCheck.run(one));
    findings.addAll(DeploymentCheck.run(other));
    if (one.number().equals(other.number())) {
      findings.add(
          new Finding(
              Severity.ERROR,
              "chain files",
              "both describe chain " + one.id(),
              "name the files of two different chains"));
    }
    if (findings.stream().noneMatch(finding -> finding.severity() == Severity.ERROR)) {
      new ConnectionComparison(one, other, findings).compareStream(withAccumulators);
      new ConnectionComparison(other, one, findings).compareStream(withAccumulators);
    }
    return List.copyOf(findings);
  }

  /**
   * Throws an {@code IOException} that describes the first error among the findings, with its
   * remedy, if there is one.
   */
  public static void requireNoError(List<Finding> findings) throws IOException {
    for (Finding finding : findings) {
      if (finding.severity() == Severity.ERROR) {
        throw new IOException(finding.part() + ": " + finding.detail() + "; " + finding.remedy());
      }
    }
  }

  private void compareStream(boolean withAccumulator) throws IOException {
    compareOutbox();
    compareBridge();
    compareSet();
    compareTrustingPeriod();
    if (withAccumulator) {
      compareAccumulator();
    }
  }

  private void compareOutbox() throws IOException {
    if (source.firstEpoch(destination.number()).signum() == 0) {
      add(Severity.INCOMPLETE, "the Outbox has not opened it", CONNECT);
      return;
    }
    BridgeAddress inbox = callAddressView(source.outbox().inboxAt(destination.number()));
    BridgeAddress outbox = source.outboxAt(destination.number());
    requireSame("Inbox", inbox, destination.file().inbox());
    requireSame("Outbox", outbox, destination.file().outbox());
    if (!outbox.equals(BridgeAddress.ZERO)) {
      if (!destination.version().has(OPENING)
          || (destination.firstEpoch(source.number()).signum() > 0
              && destination.outboxAt(source.number()).equals(BridgeAddress.ZERO))) {
        add(
            Severity.ERROR,
            "chain "
                + source.id()
                + " uses the version 2 digest, but the other chain uses version 1",
            "no certificate can be accepted: deploy again");
      }
    } else if (source.version().has(OPENING)
        && (inbox.equals(BridgeAddress.ZERO) || destination.version().has(OPENING))) {
      add(
          Severity.WARNING,
          "it was connected without naming the remote contracts in Outbox.open, so attestations do"
              + " not name their deployment"
              + (inbox.equals(BridgeAddress.ZERO) ? ", and a forgery cannot be slashed yet" : ""),
          "use its bridge keys for no other deployment");
    }
  }

  private void compareBridge() throws IOException {
    BridgeAddress peer = source.peer(destination.number());
    if (peer.equals(BridgeAddress.ZERO)) {
      add(
          Severity.WARNING,
          "chain "
              + source.id()
              + " has not bound the remote TokenBridge, so no token can be bridged",
          CONNECT);
    }
    requireSame("TokenBridge", peer, destination.file().bridge());
  }

  /**
   * Adds an error if the address that the source has registered for one of the destination's
   * contracts ({@code bound}) differs from {@code actual}. A zero address means that none is
   * registered yet, which is not an error.
   */
  private void requireSame(String contract, BridgeAddress bound, BridgeAddress actual) {
    if (!bound.equals(BridgeAddress.ZERO) && !bound.equals(actual)) {
      add(
          Severity.ERROR,
          ("chain " + source.id() + " has bound " + bound.toHex() + " as the " + contract)
              + (" of chain " + destination.id() + ", whose file names " + actual.toHex()),
          WRONG_ADDRESS);
    }
  }

  private void compareSet() throws IOException {
    RemoteSet set = RemoteSet.read(source, destination);
    String held = "the Inbox's validator set of epoch " + set.epoch();
    String stale = held + " cannot certify the stream, which begins in epoch " + set.firstEpoch();
    String replace = "the administrator of chain " + destination.id() + " must replace the set";
    findings.add(
        switch (set.state()) {
          case MISSING -> finding(Severity.INCOMPLETE, "the Inbox has no validator set", CONNECT);
          case PROVISIONAL ->
              finding(Severity.INCOMPLETE, held + " may change before the stream opens", CONNECT);
          case STALE ->
              destination.version().has(OPENING)
                  ? finding(Severity.ERROR, stale, replace)
                  : finding(Severity.INCOMPLETE, stale, CONNECT);
          case FOREIGN ->
              finding(
                  Severity.ERROR,
                  held + " is not in the source's registry with these keys, stakes and expiry",
                  FORGED);
          case EXPIRED -> finding(Severity.WARNING, held + " has expired", replace);
          case RIGHT -> finding(Severity.OK, held + " matches the source chain", "");
        });
  }

  /**
   * Warns if the Inbox's cap on trusting periods is above its default. That happens if the first
   * validator set was registered with a later expiry than the default allows, and the raised cap
   * then applies to all later sets.
   */
  private void compareTrustingPeriod() throws IOException {
    if (!destination.version().has(REWIND)) {
      return;
    }
    Inbox inbox = destination.inbox();
    BigInteger longest = callView(inbox.tableSecondsMax(source.number()));
    if (longest.compareTo(callView(inbox.TABLE_SECONDS_MAX())) > 0) {
      add(
          Severity.WARNING,
          "the Inbox would trust a forged validator set for "
              + longest.divide(BigInteger.valueOf(Duration.ofDays(1).toSeconds()))
              + " days, which was the remaining trusting period of its first set",
          "do not bridge assets of value");
    }
  }

  private void compareAccumulator() throws IOException {
    var accepted = callView(destination.inbox().stream(source.number()));
    BigInteger count = accepted.component1();
    if (count.signum() == 0) {
      return;
    }
    var sent = callView(source.outbox().stream(destination.number()));
    String held = "the Inbox's accumulator after " + count + " entries";
    if (count.compareTo(sent.component1()) > 0) {
      add(
          Severity.ERROR,
          "the Inbox accepted " + count + " entries, but the Outbox sent " + sent.component1(),
          FORGED);
      return;
    }
    Optional<byte[]> genuine =
        count.equals(sent.component1())
            ? Optional.of(sent.component2())
            : historicalAccumulator(count);
    if (genuine.isEmpty()) {
      add(
          Severity.WARNING,
          "could not compare " + held + ": the source's RPC node did not return that entry",
          "use a node that keeps logs, or repeat when no message is in flight");
    } else if (Arrays.equals(genuine.get(), accepted.component4())) {
      add(Severity.OK, held + " matches the source chain", "");
    } else {
      add(Severity.ERROR, held + " does not match the source chain", FORGED);
    }
  }

  private Optional<byte[]> historicalAccumulator(BigInteger count) throws IOException {
    try {
      return new SentSearch(source, destination.number())
          .at(count.longValue())
          .map(sent -> sent.acc().toBytes());
    } catch (IOException pruned) {
      // Tell pruned logs from an unreachable chain: this call throws only for the latter.
      long _ = source.chain().latestBlock();
      return Optional.empty();
    }
  }

  private void add(Severity severity, String detail, String remedy) {
    findings.add(finding(severity, detail, remedy));
  }

  private Finding finding(Severity severity, String detail, String remedy) {
    return new Finding(severity, "stream " + source.id() + "-" + destination.id(), detail, remedy);
  }
}
