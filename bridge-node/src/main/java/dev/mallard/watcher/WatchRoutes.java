package dev.mallard.watcher;

import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.route.NodeRoutes;
import dev.mallard.node.metrics.Samples;
import dev.mallard.picsou.internal.wire.Release;
import dev.mallard.watcher.webhook.Page;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The watcher's REST operations: status, health and metrics. None of them blocks. */
record WatchRoutes(Supplier<NetworkWatch.State> network, Alerts alerts) {
  static final String OPENAPI = "/dev/mallard/watcher/openapi.yaml";

  record Status(
      String version,
      boolean ready,
      Optional<Instant> auditedAt,
      List<StreamWatch.Status> streams,
      List<RouteWatch.Status> routes,
      List<Alert> alerts) {}

  List<Operation> operations() {
    return List.of(
        Operation.get("/", to -> to.sendText(Operation.TEXT, "Mallard watcher: see /v1/watch.\n"))
            .producing(Operation.TEXT),
        Operation.get("/v1/watch", this::sendStatus),
        NodeRoutes.openApi(NodeRoutes.readDocument(OPENAPI)),
        Operation.get(Operation.LIVE, to -> to.sendJson(Map.of("live", true))),
        Operation.get(Operation.READY, this::ready),
        Operation.get("/metrics", to -> to.sendText(NodeRoutes.METRICS, metrics()))
            .producing(Operation.TEXT));
  }

  Status status() {
    NetworkWatch.State state = network.get();
    List<StreamWatch> streams = state.streams();
    List<StreamWatch.Status> seen =
        streams.stream().flatMap(stream -> stream.status().stream()).toList();
    List<Alert> active = alerts.active();
    boolean isReady =
        state.isComplete()
            && seen.size() == streams.size()
            && active.stream().noneMatch(Alert::isCritical);
    List<RouteWatch.Status> routes =
        streams.stream().flatMap(one -> one.routes().stream()).toList();
    return new Status(Release.version(), isReady, state.auditedAt(), seen, routes, active);
  }

  private void sendStatus(Exchange exchange) {
    exchange.sendText(Operation.JSON, WatchStore.JSON.writeValueAsString(status()));
  }

  private void ready(Exchange exchange) {
    if (status().ready()) {
      exchange.sendJson(Map.of("ready", true));
    } else {
      exchange.sendProblem(Problem.WATCHER_NOT_READY);
    }
  }

  String metrics() {
    Status status = status();
    Samples samples = new Samples();
    samples.gauge(
        "mallard_watch_ready",
        "1 when all streams were read, and no critical alert is active.",
        status.ready() ? 1 : 0);
    samples.gauge(
        "mallard_watch_webhook_queued",
        "Notifications that the webhook has not accepted.",
        alerts.queued());
    samples.gauge(
        "mallard_watch_audit_time_seconds",
        "Start of the last finished audit, in Unix seconds; of several connections, the oldest.",
        status.auditedAt().orElse(Instant.EPOCH).getEpochSecond());
    for (AlertKind kind : AlertKind.values()) {
      samples.gauge(
          "mallard_watch_alerts",
          "Active alerts.",
          status.alerts().stream().filter(alert -> alert.kind() == kind).count(),
          "kind",
          kind.id(),
          "level",
          Page.level(kind.severity()));
    }
    for (StreamWatch.Status stream : status.streams()) {
      String[] labels = {"stream", stream.stream()};
      samples.gauge(
          "mallard_watch_accepted_entries",
          "Entries that the Inbox has accepted.",
          stream.accepted(),
          labels);
      samples.gauge(
          "mallard_watch_verified_entries",
          "Accepted entries that the source has confirmed.",
          stream.verified(),
          labels);
      samples.gauge(
          "mallard_watch_paused",
          "1 while the stream's payouts are paused.",
          stream.paused() ? 1 : 0,
          labels);
      samples.gauge(
          "mallard_watch_check_time_seconds",
          "When a quorum last showed the Inbox, in Unix seconds.",
          stream.checkedAt().getEpochSecond(),
          labels);
    }
    status.routes().forEach(route -> sample(route, samples));
    return samples.toString();
  }

  private static void sample(RouteWatch.Status route, Samples samples) {
    String[] labels = {"stream", route.stream(), "route", route.route()};
    samples.gauge(
        "mallard_watch_route_paused",
        "1 while the route's link with the stream's source is paused.",
        route.paused() ? 1 : 0,
        labels);
    samples.gauge(
        "mallard_watch_route_waiting_payouts",
        "Payouts and refunds that wait in the route.",
        route.waiting(),
        labels);
    samples.gauge(
        "mallard_watch_route_unconfirmed_payouts",
        "Waiting payouts that await the verifier, and are not refuted.",
        route.unconfirmed(),
        labels);
    samples.gauge(
        "mallard_watch_route_refuted_payouts",
        "Waiting payouts whose entries the source has not sent.",
        route.refuted(),
        labels);
  }
}
