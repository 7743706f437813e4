package dev.mallard.cli.audit;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Formats the audit of one route's contract for a terminal. */
final class RouteText {
  private static final int LISTED_MAX = 20;

  private RouteText() {}

  static List<String> lines(RouteReport route, AuditReport report) {
    TokenMetadata token = route.metadata();
    List<String> lines = new ArrayList<>();
    lines.add(
        ("Route " + route.address().toHex() + " on " + report.label(route.chain()) + ": ")
            + (route.mode() + ", ")
            + (route.token().equals(BridgeAddress.ZERO)
                ? "the native token"
                : "token " + route.token().toHex())
            + (", " + route.decimals() + " decimals"));
    lines.add("  issuer " + route.roles().issuer().toHex());
    lines.add("  guardian " + route.roles().guardian().map(BridgeAddress::toHex).orElse("none"));
    lines.add("  verifier " + route.roles().verifier().map(BridgeAddress::toHex).orElse("none"));
    route
        .holding()
        .ifPresent(held ->
            lines.add(
                "  holds "
                    + held.balance().map(token::format).orElse("an unknown amount")
                    + ", and owes "
                    + token.format(held.owed())));
    for (RouteReport.Link link : route.links()) {
      lines.add(
          ("  links " + link.peer().toHex() + " on " + chainLabel(link.chain()))
              + (link.locking() ? ", the lock" : "")
              + (link.paused() ? ", PAUSED" : "")
              + (link.audited() ? "; rate limit: " + route.describeLimit() : "; not audited"));
    }
    list(lines, route.inFlight(), one -> one.transfer() + " is in flight");
    list(lines, route.waiting(), one -> waiting(one, token));
    list(
        lines,
        route.awaitingRejection(),
        one ->
            (one.transfer() + " has failed, and awaits a rejection: " + token.format(one.amount()))
                + ("; see `mallard claim " + one.transfer() + "`"));
    lines.add("");
    return lines;
  }

  private static String waiting(RouteReport.Waiting one, TokenMetadata token) {
    return (one.forged() ? "FORGED " : "")
        + ((one.refund() ? "refund " : "payout ") + one.id() + " of " + one.transfer())
        + (": " + token.format(one.amount()) + " to " + one.recipient().toHex())
        + one.readyAt()
            .map(time -> time.equals(Instant.EPOCH) ? ", due" : ", due at " + time)
            .orElse(", awaits the verifier");
  }

  private static <T> void list(List<String> lines, List<T> items, Function<T, String> describe) {
    items.stream().limit(LISTED_MAX).forEach(item -> lines.add("  " + describe.apply(item)));
    if (items.size() > LISTED_MAX) {
      lines.add("  and " + (items.size() - LISTED_MAX) + " more, which --json lists");
    }
  }
}
