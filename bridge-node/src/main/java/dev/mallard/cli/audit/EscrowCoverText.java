package dev.mallard.cli.audit;

import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.flow.audit.Exposure;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats the section of {@code mallard audit} that compares the tokens escrowed on a chain with
 * the stake that the other chain's validators would lose by stealing them.
 */
final class EscrowCoverText {
  private EscrowCoverText() {}

  static List<String> lines(EscrowCover cover, AuditReport report) {
    AuditReport.Chain remote = report.chain(cover.remote());
    List<String> lines = new ArrayList<>();
    lines.add(
        ("Escrow on " + report.label(cover.chain()) + " that a quorum of " + remote.label())
            + "'s validators could take");
    for (AuditReport.Token token : report.tokens()) {
      AuditReport.Origin held = token.origin();
      if (held.chain().equals(cover.chain())) {
        String name = token.wrapped().address().isEmpty() ? " of " + token.symbol() : "";
        lines.add("  " + token.format(held.escrow()) + name + value(cover, held, remote));
      }
    }
    lines.add("  slashable stake: " + stake(cover, remote));
    lines.add("");
    return lines;
  }

  private static String value(
      EscrowCover cover, AuditReport.Origin held, AuditReport.Chain remote) {
    if (cover.basis() != EscrowCover.Basis.BONDS) {
      return "";
    }
    return cover
        .comparison()
        .filter(any -> held.address().equals(BridgeAddress.ZERO))
        .map(comparison ->
            (": worth " + amount(comparison.escrowValue(), remote) + ", ")
                + (comparison.isCovered() ? "within" : "MORE than")
                + (" the slashable stake, at a rate of " + Exposure.rate(comparison)))
        .orElse(": not compared, no exchange rate is known");
  }

  private static String amount(BigInteger wei, AuditReport.Chain chain) {
    return chain.formatRounded(wei) + " of " + chain.label();
  }

  private static String stake(EscrowCover cover, AuditReport.Chain remote) {
    return switch (cover.basis()) {
      case BONDS ->
          amount(cover.slashableStake().orElseThrow(), remote)
              + ", a lower bound on the bonded stake of any quorum";
      case STAKING_MODULE -> "none, because the validators post no bonds";
      case LEDGER -> "none, because a ledger has no bonds";
      case NOT_REPORTABLE -> "none until the other chain has confirmed a validator set update";
      case FOREIGN_SET -> "none, because the trusted validator set is not in the other registry";
      case NO_TRUSTED_SET -> "no validator set is trusted now, so no quorum exists";
      case UNKNOWN -> "unknown without the other chain's file";
    };
  }
}
