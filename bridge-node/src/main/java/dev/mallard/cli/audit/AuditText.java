package dev.mallard.cli.audit;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.operations.family.chain.ChainNames.nameOrId;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.family.model.audit.AuditReport.Token;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.flow.audit.ForgeryLoss;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.operations.flow.report.CodeTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Formats an audit report for a terminal, with the verdict last. */
final class AuditText {
  private final List<String> lines = new ArrayList<>();

  private final AuditReport report;

  private AuditText(AuditReport report) {
    this.report = report;
  }

  /**
   * Returns the lines of the report.
   *
   * @param chainsWithoutStatus the chains whose outgoing stream was not checked for a halt, because
   *     none of their bridge nodes reported its status
   */
  static List<String> lines(AuditReport report, List<RsmId> chainsWithoutStatus) {
    AuditText text = new AuditText(report);
    report.chains().forEach(text::chain);
    text.streams(report.streams());
    report.tokens().forEach(text::token);
    report.routes().forEach(route -> text.lines.addAll(RouteText.lines(route, report)));
    report.covers().forEach(cover -> text.lines.addAll(EscrowCoverText.lines(cover, report)));
    chainsWithoutStatus.forEach(text::chainWithoutStatus);
    text.verdict();
    return text.lines;
  }

  private void chain(AuditReport.Chain chain) {
    String version = chain.governance().version();
    lines.add(
        chain.title()
            + " at block "
            + chain.block()
            + " ("
            + chain.time()
            + ")"
            // A kind of chain without contract versions reports its own name as the version, so
            // show only a numeric one.
            + (version.matches("[0-9].*") ? ", contracts version " + version : ""));
    boolean isBonded = chain.validatorSource().trust().isEmpty();
    Function<BigInteger, String> stake =
        chain.validatorSource().coverage().source().hasTokenWeights()
            ? chain::format
            : Amounts::ofWei;
    lines.add(
        (isBonded ? "  bonded stake " : "  total voting weight ")
            + stake.apply(chain.stake())
            + chain.stakeFloor().map(floor -> ", floor " + stake.apply(floor)).orElse(", no floor")
            + "; validators in epoch "
            + chain.epoch()
            + ": "
            + chain.validators());
    lines.add("  " + chain.validatorSource().coverage().describe());
    chain.validatorSource().trust().ifPresent(trust -> lines.add("  " + trust));
    lines.add(
        chain
            .remoteSetExpiry()
            .map(end -> "  trusts the other chain's validator set until " + end)
            .orElse("  has no validator set of the other chain"));
    chain.freeSlots().ifPresent(slots -> lines.add("  free slots for delayed payouts: " + slots));
    TextTable table = new TextTable(List.of("contract", "administrator", "guardian"));
    for (AuditReport.Roles roles : chain.roles()) {
      String admin =
          account(roles.admin(), roles.display().map(AuditReport.Roles.Display::admin))
              + (roles.isCouncil() ? " (council)" : "");
      table.row(
          roles.contract(),
          admin,
          account(roles.guardian(), roles.display().map(AuditReport.Roles.Display::guardian)));
    }
    table.lines().forEach(line -> lines.add("  " + line));
    if (!chain.code().isEmpty()) {
      CodeTable.lines(chain.code()).forEach(line -> lines.add("  " + line));
    }
    List<String> pending =
        chain.governance().notices().stream()
            // Known weaknesses of the contracts' version appear among the report's warnings.
            .filter(notice -> notice.kind() != Governance.Kind.WEAKNESS)
            .map(notice ->
                (notice.kind().isAboutPrice() ? "  PRICE: " : "  PENDING: ") + notice.text())
            .toList();
    lines.addAll(pending.isEmpty() ? List.of("  no pending governance") : pending);
    lines.add("");
  }

  private static String account(BridgeAddress address, Optional<String> display) {
    return address.equals(BridgeAddress.ZERO) ? "none" : display.orElseGet(address::toHex);
  }

  private void streams(List<StreamProgress> streams) {
    TextTable table = new TextTable(List.of("stream", "sent", "executed", "accumulator"));
    for (StreamProgress stream : streams) {
      String otherwise = stream.isCompared() ? "DIFFERS" : "not compared";
      table.row(
          nameOrId(stream.source()) + " to " + nameOrId(stream.destination()),
          stream.sent(),
          stream.pending() == 0
              ? stream.executed()
              : stream.executed() + " (" + stream.pending() + " pending)",
          stream.isGenuine() ? "matches" : otherwise);
    }
    lines.addAll(table.lines());
    lines.add("");
  }

  private void token(Token token) {
    AuditReport.Origin origin = token.origin();
    String address =
        origin.address().equals(BridgeAddress.ZERO)
            ? "native token"
            : origin.asset().map(id -> "asset " + id).orElseGet(origin.address()::toHex);
    TextTable table =
        new TextTable(
            List.of(
                token.symbol() + " of " + report.label(origin.chain()) + " (" + address + ")", ""));
    table.row("  escrow", token.format(origin.escrow()));
    rowUnlessZero(table, token, "void payouts, which return to escrow", origin.voidPayouts());
    table.row(
        "  wrapped supply on "
            + report.label(token.wrapped().chain())
            + token.wrapped().asset().map(id -> " (asset " + id + ")").orElse(""),
        token.format(token.wrapped().supply()));
    for (InFlight kind : InFlight.values()) {
      rowUnlessZero(table, token, name(kind), token.inFlight(kind));
    }
    table.row("  difference", token.format(token.difference()));
    table.row(
        "  held by the TokenBridge",
        origin.balanceFailure().isPresent() ? "unknown" : token.format(origin.balance()));
    rowUnlessZero(table, token, "of which for delayed payouts", origin.delayed());
    rowUnlessZero(table, token, "of which in escrow for other chains", origin.otherEscrow());
    rowUnlessZero(table, token, "shortfall", origin.shortfall());
    lines.addAll(table.lines());
    limit(token, origin.chain(), origin.limit());
    limit(token, token.wrapped().chain(), token.wrapped().limit());
    if (origin.escrow().signum() > 0) {
      ForgeryLoss.of(token, report.chains()).forEach(loss -> loss(token, loss));
    }
    lines.add("");
  }

  private void loss(Token token, ForgeryLoss loss) {
    String form = loss.to().equals(loss.origin()) ? "" : ", as wrapped tokens";
    lines.add(
        "  a forgery from "
            + report.label(loss.from())
            + " could take "
            + token.format(loss.atOnce())
            + " of the escrow at once"
            + form);
    if (loss.atOnce().compareTo(loss.escrow()) < 0) {
      lines.add(
          "    up to "
              + token.metadata().brief(loss.withinHour())
              + " with a pause after an hour, "
              + token.metadata().brief(loss.withinDay())
              + " after a day, and all of it without a pause");
    }
  }

  private static void rowUnlessZero(TextTable table, Token token, String name, BigInteger amount) {
    if (amount.signum() != 0) {
      table.row("  " + name, token.format(amount));
    }
  }

  private static String name(InFlight kind) {
    return switch (kind) {
      case TRANSFERS -> "undelivered transfers";
      case REFUNDS -> "undelivered refunds";
      case RETRIES -> "failed refunds, kept for a retry";
      case DELAYED -> "delayed payouts, not minted yet";
      case CLAIMS -> "cancelled, and claimable";
    };
  }

  private void limit(Token token, RsmId chain, Optional<RateLimit> limit) {
    lines.add(
        "  rate limit on "
            + report.label(chain)
            + ": "
            + TokenSetup.describe(token.metadata(), limit));
  }

  private void chainWithoutStatus(RsmId chain) {
    lines.add(
        ("Not checked: whether the bridge nodes of "
                + report.label(chain)
                + " have halted its stream.")
            + " Name one with --node; without its token, a public node reports only a halt, not its absence.");
  }

  private void verdict() {
    report.warnings().forEach(warning -> lines.add("Warning: " + warning + "."));
    report.unverified().forEach(open -> lines.add("UNVERIFIED: " + open + "."));
    report.mismatches().forEach(mismatch -> lines.add("MISMATCH: " + mismatch + "."));
    report.shortfalls().stream().filter(one -> !one.isAcknowledged()).forEach(this::offer);
    lines.add("Verdict: " + conclusion(report) + ".");
  }

  private void offer(Shortfall shortfall) {
    String token = shortfall.symbol() + " of " + report.label(shortfall.chain());
    shortfall
        .value()
        .ifPresent(value -> {
          lines.add(
              "Once you have explained the shortfall of "
                  + token
                  + ", give `audit` and `watch` this option:");
          lines.add("  " + Acknowledgement.OPTION + " " + value);
        });
  }

  private static String conclusion(AuditReport report) {
    if (report.isOk()) {
      return report.shortfalls().isEmpty()
          ? "every token is fully backed, and both streams are genuine"
          : "both streams are genuine, and nothing is missing beyond the acknowledged shortfall of "
              + String.join(", ", report.shortfalls().stream().map(Shortfall::symbol).toList());
    }
    if (report.tokenBridgeFailures().isEmpty()
        && report.shortfalls().stream().noneMatch(Shortfall::isAcknowledged)) {
      return (report.mismatches().isEmpty()
              ? "none for the token routes named above, whose audit is incomplete."
              : "the audit failed for the token routes named above: send nothing over them.")
          + " The TokenBridge's tokens are fully backed, and both streams are genuine";
    }
    if (report.mismatches().isEmpty()) {
      return "none. No mismatch was found, but the audit is incomplete";
    }
    List<String> seized =
        report.tokens().stream()
            .filter(token ->
                token.origin().issuerAction().isPresent()
                    && token.origin().shortfall().signum() > 0)
            .map(Token::symbol)
            .toList();
    return seized.size() == report.mismatches().size()
            && report.unverified().isEmpty()
            && report.shortfalls().stream().noneMatch(Shortfall::isAcknowledged)
        ? "the audit failed for "
            + String.join(", ", seized)
            + ". Every other token is fully backed, and both streams are genuine"
        : "the audit failed. Send nothing over this bridge until that is explained";
  }
}
