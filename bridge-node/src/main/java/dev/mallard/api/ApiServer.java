package dev.mallard.api;

import dev.mallard.api.events.EventRoutes;
import dev.mallard.api.http.ApiLimits;
import dev.mallard.api.http.FaultLog;
import dev.mallard.api.http.HttpListener;
import dev.mallard.api.http.Operation;
import dev.mallard.api.http.WebUi;
import dev.mallard.api.query.ChainQueries;
import dev.mallard.api.query.IndexReads;
import dev.mallard.api.route.BundleRoutes;
import dev.mallard.api.route.ChainRoutes;
import dev.mallard.api.route.NodeRoutes;
import dev.mallard.api.route.SearchRoutes;
import dev.mallard.config.NodeConfig;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.status.NodeView;
import dev.mallard.status.RedactedView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * The REST interface: read-only, bounded whatever clients do ([G-4]).
 *
 * <p>One thread accepts, reads and answers, so that no more is taken than can be answered; what it
 * has no time for waits in the system's bounded queues. Only the message index is read by others.
 */
public final class ApiServer implements AutoCloseable {
  private final NodeConfig.Api config;
  private final ApiLimits limits;
  private final WebUi page;
  private final FaultLog faults = new FaultLog();
  private final HttpListener listener = new HttpListener();
  private final IndexReads reads;
  private final ChainQueries queries;
  private final List<Operation> operations = new ArrayList<>();

  /**
   * Binds nothing yet.
   *
   * @param metrics the text of one scrape; must return at once
   * @param guide closed with this
   */
  public ApiServer(
      NodeConfig.Api config, NodeView view, Supplier<String> metrics, BridgeGuide guide) {
    this(config, ApiLimits.defaults(), view, metrics, guide, WebUi.read(WebUi.FOLDER));
  }

  /** As above with other limits and another page. */
  ApiServer(
      NodeConfig.Api config,
      ApiLimits limits,
      NodeView nodeView,
      Supplier<String> metrics,
      BridgeGuide guide,
      WebUi page) {
    NodeView view = config.isPublic() ? new RedactedView(nodeView) : nodeView;
    this.config = config;
    this.limits = limits;
    this.page = page;
    ScheduledExecutorService eventLoop = listener.eventLoop();
    this.reads = new IndexReads(eventLoop, limits, faults);
    this.queries = new ChainQueries(guide, eventLoop, limits, faults);
    operations.addAll(new NodeRoutes(view).operations(metrics));
    // /v1/messages/search comes before the path with an id.
    operations.addAll(new SearchRoutes(view, reads, guide).operations());
    operations.addAll(new EventRoutes(view, reads, guide, eventLoop, limits.events()).operations());
    operations.addAll(new ChainRoutes(view, reads, guide, queries).operations());
    operations.addAll(new BundleRoutes(view, reads).operations());
  }

  /**
   * Listens.
   *
   * @return the port
   * @throws IOException with the remedy
   */
  public int start() throws IOException {
    return listener.listen(config, limits, operations, page, faults);
  }

  /** Stops listening, closes connections, and ends the threads. */
  @Override
  public void close() {
    reads.close();
    queries.close();
    listener.close();
  }
}
