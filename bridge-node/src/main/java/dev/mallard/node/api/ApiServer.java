package dev.mallard.node.api;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.events.EventRoutes;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.HttpListener;
import dev.mallard.node.api.http.InternalErrorLog;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.WebUi;
import dev.mallard.node.api.query.ChainQueries;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.api.route.BundleRoutes;
import dev.mallard.node.api.route.ChainRoutes;
import dev.mallard.node.api.route.NodeRoutes;
import dev.mallard.node.api.route.SearchRoutes;
import dev.mallard.node.reload.Replaceable;
import dev.mallard.node.reload.View;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.status.NodeView;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * The node's read-only REST server. Its resource use is bounded whatever its clients do ([G-4]).
 *
 * <p>A single thread accepts connections, reads requests and writes responses, so while that thread
 * is busy, new connections wait in the kernel's bounded backlog. Only blocking reads of the message
 * index and of the chains run on other threads.
 */
public final class ApiServer implements AutoCloseable {
  private final NodeConfig.Api config;
  private final ApiLimits limits;
  private final WebUi webUi;
  private final InternalErrorLog errorLog = new InternalErrorLog();
  private final HttpListener listener = new HttpListener();
  private final IndexReads reads;
  private final Replaceable<BridgeGuide> guides;
  private final ChainQueries queries;
  private final List<Operation> operations = new ArrayList<>();

  /**
   * Creates the server without binding a port.
   *
   * @param metrics supplies the text of one Prometheus scrape; must not block
   * @param guide reads quotes, tokens and message details from the chains; {@link #close} also
   *     closes it
   */
  public ApiServer(
      NodeConfig.Api config, NodeView view, Supplier<String> metrics, BridgeGuide guide) {
    this(
        config,
        ApiLimits.defaults(),
        view,
        metrics,
        guide,
        WebUi.read(WebUi.FOLDER, guide.browserRpcs(), config.algorandWallets()));
  }

  /** Creates the server with custom limits and web UI files, for tests. */
  ApiServer(
      NodeConfig.Api config,
      ApiLimits limits,
      NodeView view,
      Supplier<String> metrics,
      BridgeGuide firstGuide,
      WebUi webUi) {
    MessageReader reader = new MessageReader(view, config.isPublic());
    this.config = config;
    this.limits = limits;
    this.webUi = webUi;
    this.guides = new Replaceable<>(firstGuide, BridgeGuide::close);
    View<BridgeGuide> guide = guides.view();
    ScheduledExecutorService eventLoop = listener.eventLoop();
    this.reads = new IndexReads(eventLoop, limits, errorLog);
    this.queries = new ChainQueries(guide, eventLoop, limits, errorLog);
    operations.addAll(new NodeRoutes(view).operations(metrics));
    // /v1/messages/search must be registered before /v1/messages/:id, which would also match it.
    operations.addAll(new SearchRoutes(view, reader, reads, guide).operations());
    operations.addAll(
        new EventRoutes(reader, reads, guide, eventLoop, limits.events()).operations());
    operations.addAll(new ChainRoutes(reader, reads, guide, queries).operations());
    operations.addAll(new BundleRoutes(view, reads).operations());
  }

  /**
   * Starts listening for connections.
   *
   * @return the bound port
   * @throws IOException if the server cannot start; the message tells the operator how to fix it
   */
  public int start() throws IOException {
    return listener.listen(config, limits, operations, webUi, errorLog);
  }

  /**
   * Prepares a configuration reload. Returns the action that makes later requests use the new API
   * token, allowed origins and chains.
   *
   * @param guide a new reader of the chains, if the chain files have changed. The caller must close
   *     it unless it runs the action
   * @throws IOException if the API token is unusable
   */
  public Runnable prepare(NodeConfig.Api next, Optional<BridgeGuide> guide) throws IOException {
    List<URI> rpcs = guide.orElseGet(guides::present).browserRpcs();
    Runnable replaceRoutes =
        listener.prepare(next, WebUi.read(WebUi.FOLDER, rpcs, next.algorandWallets()));
    return () -> {
      guide.ifPresent(guides::replace);
      queries.onReload();
      replaceRoutes.run();
    };
  }

  /** Stops listening, closes all connections and stops the server's threads. */
  @Override
  public void close() {
    reads.close();
    queries.close();
    listener.close();
  }
}
