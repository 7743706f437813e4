package dev.mallard.watcher;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports the changes of roles and rate limits between audits, also across a restart. */
final class ChangeWatch {
  /** How long a change stays an alert, so that every monitoring system sees it. */
  static final Duration ALERT_TIME = Duration.ofHours(1);

  private static final String FILE = "settings";

  private final WatchContext context;
  private final Map<String, Known> known;

  /**
   * The value of a role or a limit.
   *
   * @param id unique among the settings of both chains
   * @param name says what it is, in words
   * @param text the value for people, which also depends on what is known of a token
   */
  record Setting(String chain, String id, String name, String value, String text) {
    Setting(String chain, String id, String name, String value) {
      this(chain, id, name, value, value);
    }
  }

  /**
   * A setting's last known value, the block and the time at which that value was first seen, and
   * the alert about the change to it.
   */
  record Known(String value, String text, long block, Instant seenAt, Optional<Alert> change) {}

  record Saved(Map<String, Known> settings) {}

  ChangeWatch(WatchContext context) throws IOException {
    this.context = context;
    this.known =
        new TreeMap<>(
            context
                .store()
                .read(context.scope().qualify(FILE), Saved.class)
                .map(Saved::settings)
                .orElse(Map.of()));
  }

  void compare(List<AuditReport> reports) {
    boolean isFirst = known.isEmpty();
    Map<Setting, List<Long>> blocks = new LinkedHashMap<>();
    for (AuditReport report : reports) {
      for (AuditReport.Chain chain : report.chains()) {
        settings(report, chain)
            .forEach(setting ->
                blocks.computeIfAbsent(setting, _ -> new ArrayList<>()).add(chain.block()));
      }
    }
    blocks.forEach((setting, seenIn) ->
        context.reached(seenIn.stream()).ifPresent(block -> adopt(setting, block, isFirst)));
    context.report(
        FILE,
        known.values().stream()
            .filter(one -> !context.hasPassed(ALERT_TIME, one.seenAt()))
            .flatMap(one -> one.change().stream())
            .toList());
    context.store().write(context.scope().qualify(FILE), new Saved(Map.copyOf(known)));
  }

  /**
   * Records a setting's new value, with an alert unless this is the first audit. It ignores a value
   * from an older block than the known value's, as a lagging endpoint reports.
   */
  private void adopt(Setting setting, long block, boolean isFirst) {
    Known before = known.get(setting.id());
    if (before != null && (before.value().equals(setting.value()) || block <= before.block())) {
      return;
    }
    Alert change =
        new Alert(
            AlertKind.CHANGE,
            setting.chain(),
            setting.id() + "@" + block,
            setting.name()
                + " is now "
                + setting.text()
                + (before == null ? "; the token or route is new" : "; it was " + before.text()),
            "check that the administrator, or a route's issuer, meant to do this");
    known.put(
        setting.id(),
        new Known(
            setting.value(),
            setting.text(),
            block,
            context.now(),
            Optional.of(change).filter(_ -> !isFirst)));
  }

  private static List<Setting> settings(AuditReport report, AuditReport.Chain chain) {
    String id = chain.id().toString();
    List<Setting> settings = new ArrayList<>();
    for (AuditReport.Roles roles : chain.roles()) {
      String prefix = id + "-" + roles.contract();
      String of = " of the " + roles.contract() + " on " + chain.label();
      settings.add(
          new Setting(
              id,
              prefix + "-admin",
              "the administrator" + of,
              roles
                  .display()
                  .map(AuditReport.Roles.Display::admin)
                  .orElseGet(roles.admin()::toHex)));
      settings.add(
          new Setting(
              id,
              prefix + "-guardian",
              "the guardian" + of,
              roles
                  .display()
                  .map(AuditReport.Roles.Display::guardian)
                  .orElseGet(roles.guardian()::toHex)));
    }
    for (AuditReport.Token token : report.tokens()) {
      Optional<RateLimit> limit =
          token.origin().chain().equals(chain.id())
              ? token.origin().limit()
              : token.wrapped().limit();
      settings.add(
          new Setting(
              id,
              id + "-limit-" + token.origin().chain() + "-" + token.origin().address().toHex(),
              "the rate limit of " + token.symbol() + " on " + chain.label(),
              limit.map(rate -> rate.capacity() + " " + rate.perSecond()).orElse("none"),
              limit
                  .map(rate ->
                      TokenSetup.describe(token.metadata(), rate.capacity(), rate.perSecond()))
                  .orElse("none")));
    }
    report.routes().stream()
        .filter(route -> route.chain().equals(chain.id()) && usesConnection(route, report))
        .forEach(route -> settings.addAll(settings(route, chain)));
    return settings;
  }

  /**
   * Returns whether a token route's contract is connected to one of the two audited chains. An
   * audit also reports the listed routes that lead only to third chains.
   */
  private static boolean usesConnection(RouteReport route, AuditReport report) {
    return route.links().stream()
        .anyMatch(link -> report.chains().stream().anyMatch(end -> end.id().equals(link.chain())));
  }

  private static List<Setting> settings(RouteReport route, AuditReport.Chain chain) {
    String id = chain.id().toString();
    String prefix = id + "-route-" + route.address().toHex();
    String of = " of route " + route.address().toHex() + " on " + chain.label();
    RouteRoles roles = route.roles();
    String links =
        route.links().stream()
            .map(link -> link.peer().toHex() + " on chain " + link.chain())
            .collect(Collectors.joining(", "));
    return List.of(
        new Setting(id, prefix + "-issuer", "the issuer" + of, roles.issuer().toHex()),
        new Setting(id, prefix + "-guardian", "the guardian" + of, account(roles.guardian())),
        new Setting(id, prefix + "-verifier", "the verifier" + of, account(roles.verifier())),
        new Setting(
            id, prefix + "-links", "the list of links" + of, links.isEmpty() ? "empty" : links),
        new Setting(
            id,
            prefix + "-limit",
            "the rate limit" + of,
            route.limit().map(rate -> rate.capacity() + " " + rate.perSecond()).orElse("zero"),
            route.describeLimit()));
  }

  private static String account(Optional<BridgeAddress> role) {
    return role.map(BridgeAddress::toHex).orElse("none");
  }
}
