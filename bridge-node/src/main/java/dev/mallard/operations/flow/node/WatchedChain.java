package dev.mallard.operations.flow.node;

import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A chain that one of a node's threads reads for display, with its own bounded clients. It trusts
 * the first endpoint that responds, because nothing that the node signs depends on the result.
 */
public final class WatchedChain implements AutoCloseable {
  private final RsmId id;
  private final List<ReadLimit.Read<Deployment>> endpoints;
  private final Map<Integer, Deployment> opened = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /** A blocking read through one endpoint. */
  public interface Reader<T> {
    T from(Deployment chain) throws IOException;
  }

  /**
   * Creates a chain that opens each endpoint at its first use, and again after a failure to open.
   */
  public WatchedChain(RsmId id, List<ReadLimit.Read<Deployment>> endpoints) {
    this.id = id;
    this.endpoints = List.copyOf(endpoints);
  }

  /** Watches a configured chain, without sending a request. */
  public static WatchedChain of(NodeChain chain) {
    return of(chain, chain.endpoints());
  }

  /** Watches a configured chain through the given endpoints. */
  public static WatchedChain of(NodeChain chain, List<URI> endpoints) {
    return new WatchedChain(
        chain.id(),
        endpoints.stream()
            .<ReadLimit.Read<Deployment>>map(url ->
                () ->
                    chain
                        .family()
                        .open(chain.describe(url, Access.THIRD_PARTIES), Access.THIRD_PARTIES))
            .toList());
  }

  public RsmId id() {
    return id;
  }

  public boolean hasEndpoints() {
    return !endpoints.isEmpty();
  }

  /** Tries each endpoint until one succeeds. */
  public <T> T read(Reader<T> reader) throws IOException {
    IOException failure = new IOException("no RPC is configured");
    for (int i = 0; i < endpoints.size(); i++) {
      try {
        return reader.from(open(i));
      } catch (IOException failed) {
        failure = failed;
      }
    }
    throw failure;
  }

  private Deployment open(int endpoint) throws IOException {
    Deployment chain = opened.get(endpoint);
    if (chain == null) {
      chain = endpoints.get(endpoint).run();
      opened.put(endpoint, chain);
    }
    if (isClosed) {
      chain.close();
      throw new IOException("the node is shutting down");
    }
    return chain;
  }

  /** Closes the clients from any thread, without waiting for a read in progress. */
  @Override
  public void close() {
    isClosed = true;
    opened.values().forEach(Deployment::close);
  }
}
