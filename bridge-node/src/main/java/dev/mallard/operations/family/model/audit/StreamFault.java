package dev.mallard.operations.family.model.audit;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.stake.StreamId;

/**
 * A reason why a stream cannot deliver new messages.
 *
 * @param finding the fault as an audit reports it
 * @param isReorg whether the fault is attributed to a reorg of the source's finalized blocks; false
 *     if the cause is not known
 */
public record StreamFault(StreamId stream, Finding finding, boolean isReorg) {
  /**
   * A reference to the section of the manual about a reorg of finalized blocks, for use in
   * remedies.
   */
  public static final String REORG_RUNBOOK =
      "\"Recover from a reorg of finalized blocks\" in docs/operate/TROUBLESHOOTING.md";

  /**
   * Returns the fault for an Inbox that has executed entries which the source's Outbox does not
   * have.
   */
  public static StreamFault ofEntries(StreamProgress stream, String source, String destination) {
    boolean isOne = stream.executed() == 1;
    return new StreamFault(
        new StreamId(stream.source(), stream.destination()),
        AuditCode.STREAM_DIVERGED.error(
            ("the first "
                    + (isOne ? "entry" : stream.executed() + " entries")
                    + " that "
                    + destination)
                + (" executed did not match what " + source + " sent: ")
                + ("a reorg of finalized blocks on " + source + " or a forgery")
                + (stream.executed() > stream.sent()
                    ? ", unless the source's RPC is out of sync"
                    : "")
                + ";",
            "see " + REORG_RUNBOOK + ", and the runbook in docs/operate/RECOVERY.md"),
        /* isReorg= */ false);
  }

  /**
   * Returns the fault for a stream whose executed entries match the source's, but whose last
   * certificate names a different block than the one that now holds entry {@code index}.
   */
  public static StreamFault ofBlock(
      StreamId stream, long index, long block, String source, String destination) {
    return new StreamFault(
        stream,
        AuditCode.REORG.error(
            (source + " has entry " + index + " in block " + block)
                + (", but the certificate that " + destination + " accepted for it")
                + " names another block: a reorg of finalized blocks has halted the stream, or its"
                + " validators signed a false header;",
            "see " + REORG_RUNBOOK),
        /* isReorg= */ true);
  }

  /**
   * Returns the fault for a stream that a bridge node has halted. Unless a reorg caused the halt,
   * it may affect only that node, and is only a warning.
   */
  public static StreamFault ofHalt(StreamId stream, String text, boolean isReorg) {
    Severity severity = isReorg ? Severity.ERROR : Severity.WARNING;
    return new StreamFault(stream, AuditCode.STREAM_HALTED.finding(severity, text, ""), isReorg);
  }

  /** Returns one sentence, without an initial capital or a full stop. */
  public String text() {
    return finding.sentence();
  }

  /**
   * Returns this fault as a quote's finding that the stream's Inbox and Outbox disagree. The quoted
   * transfer may use this stream or the opposite one.
   */
  public Finding asDivergence(StreamId transfer, boolean refuses) {
    String remedy = effect(transfer) + "`mallard audit` shows the details.";
    return QuoteCode.STREAM_DIVERGED.riskIf(refuses, StreamWarning.sentence(text()), remedy);
  }

  /**
   * Returns this fault as a quote's finding that a node has halted the stream. The quoted transfer
   * may use this stream or the opposite one. A halt for another cause than a reorg may affect only
   * that node, and at most delays the transfer.
   */
  public Finding asHalt(StreamId transfer, boolean isDeposit) {
    boolean refuses = isReorg && (isDeposit || stream.equals(transfer));
    String remedy =
        isReorg
            ? effect(transfer) + "Ask the bridge's operators, or other nodes."
            : "The stream waits only if other nodes have halted it too.";
    return QuoteCode.STREAM_HALTED.riskIf(refuses, StreamWarning.sentence(text()), remedy);
  }

  private String effect(StreamId transfer) {
    return stream.equals(transfer)
        ? "The tokens may never arrive. "
        : "Tokens and refunds may never come back. ";
  }
}
