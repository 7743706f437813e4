package dev.mallard.node.api.route;

import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Parameters;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.json.BundlesJson;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operation {@code GET /v1/bundles}, which serves certified bundles so that any account can
 * deliver them to the Inbox.
 */
public record BundleRoutes(NodeView view, IndexReads reads) {
  private static final String FROM_REMEDY =
      "pass a bundle's sequence number, at least 1; for a delivery, the Inbox's sequence number"
          + " plus one";

  public List<Operation> operations() {
    return List.of(Operation.get("/v1/bundles", this::bundles, "stream", "from"));
  }

  private void bundles(Exchange exchange) {
    if (view.hasPrivatePayloads()) {
      exchange.sendProblem(Problem.PRIVATE_PAYLOADS);
      return;
    }
    Parameters parameters = exchange.parameters();
    Optional<StreamId> stream =
        parameters.required("stream", Parameters.STREAM_REMEDY, Parameters::stream);
    Optional<Long> from =
        parameters.required(
            "from",
            FROM_REMEDY,
            text ->
                Optional.of(text).filter(t -> t.matches("[1-9][0-9]{0,17}")).map(Long::valueOf));
    if (!exchange.checkParameters() || stream.isEmpty() || from.isEmpty()) {
      return;
    }
    Map<StreamId, Long> frontiers = frontiers();
    Long frontier = frontiers.get(stream.get());
    if (frontier == null) {
      exchange.sendProblem(
          Problem.noSuchStream(frontiers.keySet().stream().map(StreamId::toString).toList()));
      return;
    }
    reads.read(
        exchange,
        () -> Json.write(BundlesJson.of(page(stream.get(), from.get(), frontier))),
        text -> exchange.sendText(Operation.JSON, text));
  }

  /**
   * Returns, for each stream, the bundle number up to which the node may have deleted bundles from
   * its store ([GC-1]): the quack frontier of an outgoing stream, or the last bundle of an incoming
   * stream that was executed in a finalized block.
   */
  private Map<StreamId, Long> frontiers() {
    NodeStatus status = view.status();
    Map<StreamId, Long> frontiers = new LinkedHashMap<>();
    status.sources().forEach(source -> frontiers.put(source.stream(), source.quacked()));
    status.destinations().forEach(side -> frontiers.put(side.stream(), side.executedFinal()));
    return frontiers;
  }

  private BundlePage page(StreamId stream, long from, long frontier) throws StoreException {
    List<CertifiedBundle> bundles = new ArrayList<>();
    long bytes = 0;
    while (bundles.size() < BundlePage.BUNDLES_MAX && bytes < BundlePage.BYTES_MAX) {
      long sequence = from + bundles.size();
      Optional<CertifiedBundle> bundle = view.bundle(stream, sequence);
      if (bundle.isEmpty()) {
        return new BundlePage(
            bundles, sequence <= frontier ? BundlePage.Next.PRUNED : BundlePage.Next.UNCERTIFIED);
      }
      bundles.add(bundle.get());
      bytes += bundle.get().body().sizeBytes();
      bytes += (long) bundle.get().proof().signatures().size() * Signature.BYTES;
    }
    return new BundlePage(bundles, BundlePage.Next.MORE);
  }
}
