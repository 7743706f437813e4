package dev.mallard.app.cli.audit;

import dev.mallard.config.input.Amounts;
import dev.mallard.family.audit.Exposure;
import dev.mallard.guide.EscrowCover;
import dev.mallard.stake.BridgeAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats the section of {@code mallard audit} that compares the tokens escrowed on a chain with
 * the stake that the other chain's validators would lose by stealing them.
 */
final class EscrowCoverText {
  private EscrowCoverText() {}

  static List<String> lines(EscrowCover cover) {
    List<String> lines = new ArrayList<>();
    lines.add(
        ("Escrow on chain " + cover.chain() + " that a quorum of chain " + cover.remote())
            + "'s validators could take");
    for (EscrowCover.Holding held : cover.escrow()) {
      lines.add(
          ("  " + Amounts.format(held.amount(), held.decimals()) + " " + held.symbol())
              + value(cover, held));
    }
    lines.add("  slashable stake: " + stake(cover));
    lines.add("");
    return lines;
  }

  private static String value(EscrowCover cover, EscrowCover.Holding held) {
    if (cover.basis() != EscrowCover.Basis.BONDS) {
      return "";
    }
    return cover
        .comparison()
        .filter(any -> held.address().equals(BridgeAddress.ZERO))
        .map(comparison ->
            (": worth " + Amounts.ofWei(comparison.escrowValue()) + unit(cover) + ", ")
                + (comparison.isCovered() ? "within" : "MORE than")
                + (" the slashable stake, at a rate of " + Exposure.rate(comparison)))
        .orElse(": not compared, no exchange rate is known");
  }

  private static String unit(EscrowCover cover) {
    return " native tokens of chain " + cover.remote();
  }

  private static String stake(EscrowCover cover) {
    return switch (cover.basis()) {
      case BONDS ->
          (Amounts.ofWei(cover.slashableStake().orElseThrow()) + unit(cover))
              + ", the smallest bonded stake of any quorum";
      case STAKING_MODULE -> "none, because the validators post no bonds";
      case LEDGER -> "none, because a ledger has no bonds";
      case NOT_REPORTABLE -> "none until the other chain has confirmed a validator set update";
      case FOREIGN_SET -> "none, because the trusted validator set is not in the other registry";
      case NO_TRUSTED_SET -> "no validator set is trusted now, so no quorum exists";
      case UNKNOWN -> "unknown without the other chain's file";
    };
  }
}
