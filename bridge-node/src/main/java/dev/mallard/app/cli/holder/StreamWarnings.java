package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.HaltReports;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.audit.StreamFault;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.bridge.flow.audit.StreamCheck;
import dev.mallard.bridge.flow.guide.OverdueSearch;
import dev.mallard.stake.StreamId;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Checks the streams in both directions between two chains for faults, before a command sends
 * tokens from one to the other. An instance is for a single use.
 */
final class StreamWarnings {
  /**
   * The timeout for all checks together. It is long because finding the last delivery of an idle
   * stream may take many log queries.
   */
  private static final Duration CHAINS_TIMEOUT = Duration.ofSeconds(30);

  private static final String UNCHECKED = "stream-unchecked";
  private static final String DIVERGENCE = "a reorg or a forgery";

  private final StreamId outgoing;
  private final boolean isDeposit;
  private final Duration timeout;
  private final List<Warning> warnings = new ArrayList<>();

  /**
   * The blocking checks that read both chains. {@code overdue} looks for a message that has waited
   * too long for delivery. {@code forward} and {@code reverse} look for a reorg or a forgery in the
   * outgoing and the opposite stream.
   */
  record Checks(
      Callable<Optional<Warning>> overdue,
      Callable<Optional<StreamFault>> forward,
      Callable<Optional<StreamFault>> reverse) {}

  StreamWarnings(StreamId outgoing, boolean isDeposit, Duration timeout) {
    this.outgoing = outgoing;
    this.isDeposit = isDeposit;
    this.timeout = timeout;
  }

  /**
   * Returns the warnings for a transfer from {@code source} to {@code destination}: about a message
   * whose delivery is overdue, and about each stream fault that the chains show or that bridge
   * nodes report. A fatal warning stops the transfer.
   *
   * <p>A reorg in the outgoing stream is always fatal. If the tokens leave their origin chain, two
   * more faults are fatal: a reorg in the reverse stream, and a mismatch between the entries that
   * one chain sent and those that the other executed. A mismatch may indicate a forgery. It is not
   * fatal for tokens that return to their origin chain, because they arrive once the bridge has
   * recovered. If a node has halted a stream for any cause but a reorg, the warning is not fatal,
   * because the other nodes may still work.
   *
   * @param isDeposit true if the tokens leave their origin chain, false if they return to it
   */
  static List<Warning> read(
      Chains chains,
      ChainDescriptor source,
      ChainDescriptor destination,
      boolean isDeposit,
      HaltReports halts)
      throws InterruptedIOException {
    Checks checks =
        new Checks(
            () -> OverdueSearch.read(chains.open(source), chains.open(destination)),
            () -> StreamCheck.run(chains.open(source), chains.open(destination)),
            () -> StreamCheck.run(chains.open(destination), chains.open(source)));
    StreamId outgoing = new StreamId(source.id(), destination.id());
    return new StreamWarnings(outgoing, isDeposit, CHAINS_TIMEOUT).collect(checks, halts);
  }

  /** Runs the checks concurrently. A check that fails or times out yields a non-fatal warning. */
  List<Warning> collect(Checks checks, HaltReports halts) throws InterruptedIOException {
    TimedChecks timed = new TimedChecks(timeout, this::addUnchecked);
    var overdue = timed.start(outgoing, "overdue messages", checks.overdue());
    var forward = timed.start(outgoing, DIVERGENCE, checks.forward());
    var reverse = timed.start(outgoing.reverse(), DIVERGENCE, checks.reverse());
    timed.await(overdue).ifPresent(warnings::add);
    timed.await(forward).ifPresent(this::addDivergence);
    timed.await(reverse).ifPresent(this::addDivergence);
    halts.faults().forEach(this::addHalt);
    for (String failure : halts.failures()) {
      warnings.add(new Warning(UNCHECKED, sentence(failure), "Check --node or --config.", false));
    }
    return warnings;
  }

  private void addDivergence(StreamFault fault) {
    boolean isFatal = isDeposit || (fault.isReorg() && fault.stream().equals(outgoing));
    String remedy = effect(fault) + "`mallard audit` shows the details.";
    warnings.add(new Warning("stream-diverged", sentence(fault.text()), remedy, isFatal));
  }

  private void addHalt(StreamFault halt) {
    boolean isFatal = halt.isReorg() && (isDeposit || halt.stream().equals(outgoing));
    String remedy =
        halt.isReorg()
            ? effect(halt) + "If only this node is at fault, name others with --node."
            : "The stream waits only if other nodes have halted it too: name them with --node.";
    warnings.add(new Warning(Warning.STREAM_HALTED, sentence(halt.text()), remedy, isFatal));
  }

  private String effect(StreamFault fault) {
    return fault.stream().equals(outgoing)
        ? "The tokens may never arrive. "
        : "Tokens and refunds may never come back. ";
  }

  private void addUnchecked(String explanation) {
    warnings.add(
        new Warning(
            UNCHECKED,
            sentence(explanation),
            "Run `mallard audit` before you send a large amount.",
            false));
  }

  private static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + ".";
  }
}
