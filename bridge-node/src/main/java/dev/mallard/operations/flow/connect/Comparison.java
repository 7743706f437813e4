package dev.mallard.operations.flow.connect;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.chain.spi.Notation;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the connection between two chains. It compares each chain's record of the other
 * (contract addresses, validator set and accumulator) with the other chain's own state. It sends no
 * transaction, and trusts both RPC nodes.
 */
public final class Comparison {
  /** The remedy for every finding that only means that the connection is not finished yet. */
  public static final String CONNECT = "the administrators run `mallard connect` in turn";

  private static final String WRONG_ADDRESS =
      "check both chain files; if they are right, this connection cannot work: deploy again";
  private static final String FORGED =
      "check that both RPC nodes are in sync; if they are, see the runbook in docs/operate/RECOVERY.md";

  private final Deployment source;
  private final Deployment destination;
  private final List<Finding> findings;

  private Comparison(Deployment source, Deployment destination, List<Finding> findings) {
    this.source = source;
    this.destination = destination;
    this.findings = findings;
  }

  /**
   * Checks each deployment and, unless that finds an error, compares the streams in both
   * directions.
   *
   * @throws IOException if a chain is unreachable
   */
  public static List<Finding> compare(Deployment one, Deployment other) throws IOException {
    return compare(one, other, true);
  }

  /**
   * Checks both deployments, and compares each chain's record of the other's contract addresses and
   * validator set with the real ones. Unlike {@link #compare}, it does not compare the
   * accumulators.
   */
  public static List<Finding> compareBindings(Deployment one, Deployment other) throws IOException {
    return compare(one, other, false);
  }

  /** Compares only the entries that an Inbox has accepted with those that the source has sent. */
  public static List<Finding> compareAccumulators(Deployment source, Deployment destination)
      throws IOException {
    List<Finding> findings = new ArrayList<>();
    new Comparison(source, destination, findings).compareAccumulator();
    return List.copyOf(findings);
  }

  private static List<Finding> compare(Deployment one, Deployment other, boolean withAccumulators)
      throws IOException {
    List<Finding> findings = new ArrayList<>(one.check());
    findings.addAll(other.check());
    if (one.id().equals(other.id())) {
      findings.add(
          Finding.error(
              Code.SAME_CHAIN,
              "chain files",
              "both describe chain " + one.id(),
              "name the files of two different chains"));
    }
    if (findings.stream().noneMatch(finding -> finding.severity() == Severity.ERROR)) {
      new Comparison(one, other, findings).compareStream(withAccumulators);
      new Comparison(other, one, findings).compareStream(withAccumulators);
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
        throw new Refusal(finding.summaryAndRemedy());
      }
    }
  }

  private void compareStream(boolean withAccumulator) throws IOException {
    findings.addAll(destination.inbox().checkSource(source));
    compareOutbox();
    compareBridge();
    comparePrice();
    compareSet();
    compareTrustingPeriod();
    if (withAccumulator) {
      compareAccumulator();
    }
  }

  private void compareOutbox() throws IOException {
    Optional<Opening> opening = source.outbox().opening(destination.id());
    if (opening.isEmpty()) {
      add(Code.CONNECT_UNFINISHED, Severity.INCOMPLETE, "the Outbox has not opened it", CONNECT);
      return;
    }
    BridgeAddress inbox = opening.get().remoteInbox();
    BridgeAddress outbox = opening.get().remoteOutbox();
    requireSame("Inbox", inbox, destination.file().inbox());
    requireSame("Outbox", outbox, destination.file().outbox());
    if (!outbox.equals(BridgeAddress.ZERO)) {
      if (!destination.outbox().hasOpening()
          || destination
              .outbox()
              .opening(source.id())
              .filter(back -> !back.namesOutbox())
              .isPresent()) {
        add(
            Code.DIGEST_VERSION,
            Severity.ERROR,
            source.label() + " uses the version 2 digest, but the other chain uses version 1",
            "no certificate can be accepted: deploy again");
      }
    } else if (source.outbox().hasOpening()
        && (inbox.equals(BridgeAddress.ZERO) || destination.outbox().hasOpening())) {
      add(
          Code.DIGEST_VERSION,
          Severity.WARNING,
          "it was connected without naming the remote contracts in Outbox.open, so attestations do"
              + " not name their deployment"
              + (inbox.equals(BridgeAddress.ZERO) ? ", and a forgery cannot be slashed yet" : ""),
          "use its bridge keys for no other deployment");
    }
  }

  private void compareBridge() throws IOException {
    BridgeAddress peer = source.tokenBridge().peer(destination.id()).orElse(BridgeAddress.ZERO);

    if (peer.equals(BridgeAddress.ZERO)) {
      add(
          Code.CONNECT_UNFINISHED,
          Severity.WARNING,
          source.label() + " has not bound the remote TokenBridge, so no token can be bridged",
          CONNECT);
    }
    requireSame("TokenBridge", peer, destination.tokenBridge().address());
  }

  /**
   * Reports a missing message price between chains of different families. Between EVM chains it is
   * not reported separately: the finding that the remote TokenBridge is not registered covers it,
   * and is only a warning.
   */
  private void comparePrice() throws IOException {
    if (!source.family().traits().currency().equals(destination.family().traits().currency())
        && source.outbox().opening(destination.id()).isPresent()
        && !source.outbox().priceBasis(destination.id()).isSet()) {
      add(
          Code.CONNECT_UNFINISHED,
          Severity.INCOMPLETE,
          "the Outbox has no price for messages",
          CONNECT);
    }
  }

  /**
   * Adds an error if the address that the source has registered for one of the destination's
   * contracts ({@code bound}) differs from {@code actual}. A zero address means that none is
   * registered yet, which is not an error.
   */
  private void requireSame(String contract, BridgeAddress bound, BridgeAddress actual) {
    if (!bound.equals(BridgeAddress.ZERO) && !bound.equals(actual)) {
      Notation notation = destination.family().traits().notation();
      add(
          Code.REMOTE_ADDRESS,
          Severity.ERROR,
          (source.label() + " has bound " + notation.address(bound) + " as the " + contract)
              + (" of " + destination.label() + ", whose file names " + notation.address(actual)),
          WRONG_ADDRESS);
    }
  }

  private void compareSet() throws IOException {
    SetVerdict set = SetVerdict.read(source, destination);
    String held = "the Inbox's validator set of epoch " + set.epoch();
    String stale = held + " cannot certify the stream, which begins in epoch " + set.firstEpoch();
    String replace = "the administrator of " + destination.label() + " must replace the set";
    findings.add(
        switch (set.state()) {
          case MISSING ->
              finding(
                  Code.CONNECT_UNFINISHED,
                  Severity.INCOMPLETE,
                  "the Inbox has no validator set",
                  CONNECT);
          case PROVISIONAL ->
              finding(
                  Code.CONNECT_UNFINISHED,
                  Severity.INCOMPLETE,
                  held + " may change before the stream opens",
                  CONNECT);
          case STALE ->
              destination.outbox().hasOpening()
                  ? finding(Code.TRUSTED_SET, Severity.ERROR, stale, replace)
                  : finding(Code.CONNECT_UNFINISHED, Severity.INCOMPLETE, stale, CONNECT);
          case FOREIGN ->
              finding(
                  Code.TRUSTED_SET,
                  Severity.ERROR,
                  held + " is not in the source's registry with these keys, stakes and expiry",
                  FORGED);
          case EXPIRED ->
              finding(Code.TRUSTED_SET, Severity.WARNING, held + " has expired", replace);
          case RIGHT ->
              finding(Code.TRUSTED_SET, Severity.OK, held + " matches the source chain", "");
        });
  }

  /**
   * Warns if the Inbox's maximum trusting period, the longest time for which it accepts a validator
   * set's certificates, is above the default. That happens if the first set was registered with a
   * later expiry than the default allows. The raised maximum then applies to all later sets.
   */
  private void compareTrustingPeriod() throws IOException {
    Optional<BigInteger> longest = destination.inbox().setHistory(source.id()).raisedCap();
    if (longest.isPresent()) {
      add(
          Code.TRUSTING_PERIOD,
          Severity.WARNING,
          "the Inbox would trust a forged validator set for "
              + longest.get().divide(BigInteger.valueOf(Duration.ofDays(1).toSeconds()))
              + " days, which was the remaining trusting period of its first set",
          "do not bridge assets of value");
    }
  }

  private void compareAccumulator() throws IOException {
    StreamPosition accepted = destination.inbox().stream(source.id()).accepted();
    long count = accepted.count();
    if (count == 0) {
      return;
    }
    StreamPosition sent = source.outbox().stream(destination.id());
    String entries = count + (count == 1 ? " entry" : " entries");
    String held = "the Inbox's accumulator after " + entries;
    if (count > sent.count()) {
      add(
          Code.ACCUMULATOR,
          Severity.ERROR,
          "the Inbox accepted " + entries + ", but the Outbox sent " + sent.count(),
          FORGED);
      return;
    }
    Optional<StreamPosition> genuine = source.history().positionAt(destination.id(), count, sent);
    if (genuine.isEmpty()) {
      add(
          Code.ACCUMULATOR,
          Severity.WARNING,
          "could not compare " + held + ": the source's RPC node did not return that entry",
          "use a node that keeps logs, or repeat when no message is in flight");
    } else if (genuine.get().equals(accepted)) {
      add(Code.ACCUMULATOR, Severity.OK, held + " matches the source chain", "");
    } else {
      add(Code.ACCUMULATOR, Severity.ERROR, held + " does not match the source chain", FORGED);
    }
  }

  private void add(Code code, Severity severity, String detail, String remedy) {
    findings.add(finding(code, severity, detail, remedy));
  }

  private Finding finding(Code code, Severity severity, String detail, String remedy) {
    return new Finding(
        code, severity, "stream " + source.id() + "-" + destination.id(), detail, remedy);
  }
}
