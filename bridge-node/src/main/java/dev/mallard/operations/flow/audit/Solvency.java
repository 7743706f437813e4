package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of a connection's two streams and of its tokens at one block of each chain (a {@link
 * ConsistentCut}), with the problems that the audit finds in them.
 */
record Solvency(
    ConsistentCut cut,
    List<StreamProgress> streams,
    List<AuditReport.Token> tokens,
    List<Acknowledgement> acknowledged,
    List<Finding> tokenFindings) {
  /**
   * Reads the streams' positions and each token's balances at the two blocks, and checks that each
   * token is fully backed.
   */
  static Solvency read(ConsistentCut cut, List<Acknowledgement> acknowledged) throws IOException {
    Obligations obligations = Obligations.read(cut);
    List<Finding> findings = new ArrayList<>();
    List<AuditReport.Token> tokens = new ArrayList<>();
    tokens.addAll(
        new TokenAudit(cut.first(), cut.second(), obligations, acknowledged, findings).run());
    tokens.addAll(
        new TokenAudit(cut.second(), cut.first(), obligations, acknowledged, findings).run());
    for (Acknowledgement one : acknowledged) {
      if (tokens.stream().noneMatch(token -> token.id().equals(one.token()))) {
        findings.add(
            AuditCode.ACKNOWLEDGEMENT.error(
                Acknowledgement.OPTION + " " + one.value() + " names no token of this bridge"));
      }
    }
    // Entries that could not be read may hide amounts in flight. Without a forgery, no deficit can
    // offset such an amount, so it would show as an excess in the escrow. If every token balances
    // exactly, nothing is hidden, and unread entries are only a warning.
    if (obligations.isHistoryGenuine()
        && tokens.stream().allMatch(token -> token.difference().signum() == 0)) {
      obligations
          .gaps()
          .forEach(gap ->
              findings.add(
                  AuditCode.ENTRIES_UNREAD.warning("no amount is unaccounted for, but " + gap)));
    } else {
      obligations.gaps().forEach(gap -> findings.add(AuditCode.ENTRIES_UNREAD.unverified(gap)));
    }
    return new Solvency(cut, obligations.streams(), tokens, acknowledged, findings);
  }

  /**
   * Checks both streams, also for reorgs, and adds their findings and the tokens' findings to the
   * list. Call it only after all reads of contract state, because the search for a reorg may take
   * longer than a chain node keeps a block's state.
   */
  void check(List<Finding> findings) {
    checkStream(streams.getFirst(), cut.first(), cut.second(), findings);
    checkStream(streams.getLast(), cut.second(), cut.first(), findings);
    findings.addAll(tokenFindings);
  }

  /**
   * Returns whether the tokens' computed shortfalls are certain: the audit is complete, no Inbox is
   * being set back after a forgery, and all mismatches concern tokens, not streams, validator sets
   * or code.
   *
   * @param all the findings of the whole audit
   */
  private boolean isFinal(List<Finding> all, boolean isRewinding) {
    // An unknown balance makes only its own token's amount uncertain, not the others'.
    return !isRewinding
        && all.stream()
            .allMatch(one ->
                switch (one.severity()) {
                  case UNVERIFIED -> one.is(AuditCode.BALANCE_UNKNOWN);
                  case ERROR -> tokenFindings.contains(one);
                  default -> true;
                });
  }

  /**
   * Returns a warning for each token that does not report the TokenBridge's balance. The warning
   * tells the user how to acknowledge that whole balance as lost. It is given only if the audit's
   * amounts are certain ({@link #isFinal}), and the token has no other deficit.
   */
  List<Finding> writeOffs(List<Finding> all, boolean isRewinding) {
    if (!isFinal(all, isRewinding)) {
      return List.of();
    }
    return tokens.stream()
        .filter(token -> token.origin().hasUnverifiedBalance() && token.unbacked().signum() == 0)
        .map(token ->
            AuditCode.WRITE_OFF.warning(
                "if all "
                    + token.format(token.origin().owed())
                    + " that the TokenBridge owes are permanently lost,",
                ("give " + Acknowledgement.OPTION + " ")
                    + new Acknowledgement(token.id(), token.origin().owed())
                        .valueWith(token.wrapped().chain())))
        .toList();
  }

  /**
   * Returns the amounts that are missing from the tokens' backing. A user can acknowledge a
   * shortfall as known by passing a value to a command-line option. A result includes that value
   * only if its amount is certain, or the shortfall is acknowledged already.
   */
  List<Shortfall> shortfalls(List<Finding> all, boolean isRewinding) {
    boolean isFinal = isFinal(all, isRewinding);
    List<Shortfall> found = new ArrayList<>();
    for (AuditReport.Token token : tokens) {
      if (token.unbacked().signum() > 0) {
        Acknowledgement exact = new Acknowledgement(token.id(), token.unbacked());
        boolean isAcknowledged = acknowledged.contains(exact);
        RsmId other = token.wrapped().chain();
        found.add(
            new Shortfall(
                token.symbol(),
                token.origin().chain(),
                token.origin().address(),
                exact.amount(),
                isAcknowledged,
                (isFinal && !token.origin().hasUnverifiedBalance()) || isAcknowledged
                    ? Optional.of(exact.valueWith(other))
                    : Optional.empty()));
      }
    }
    return found;
  }

  private static void checkStream(
      StreamProgress stream, Snapshot source, Snapshot destination, List<Finding> findings) {
    String from = source.deployment().label();
    String to = destination.deployment().label();
    if (!stream.isCompared()) {
      findings.add(
          AuditCode.STREAM_UNCHECKED.unverified(
              "the entries that "
                  + to
                  + " executed could not be compared with those that "
                  + from
                  + " sent"));
    } else if (!stream.isGenuine()) {
      findings.add(StreamFault.ofEntries(stream, from, to).finding());
    } else {
      String unchecked = "the block hashes of " + from + " were not checked for a reorg: ";
      try {
        Lookup<StreamFault> reorg = source.findReorg(destination);
        reorg.found().ifPresent(fault -> findings.add(fault.finding()));
        reorg
            .obstacle()
            .ifPresent(why -> findings.add(AuditCode.REORG_UNCHECKED.warning(unchecked + why)));
      } catch (IOException unread) {
        findings.add(AuditCode.REORG_UNCHECKED.warning(unchecked + unread.getMessage()));
      }
    }
  }
}
