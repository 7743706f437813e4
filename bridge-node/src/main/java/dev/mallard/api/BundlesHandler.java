package dev.mallard.api;

import dev.mallard.bundle.BundlePage;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code GET /v1/bundles}: certified bundles, with which any account can call the Inbox. */
final class BundlesHandler implements Operation {
  private static final String FROM_REMEDY =
      "write a bundle's sequence number, from 1: the Inbox's sequence plus one";

  private final NodeView view;
  private final IndexReads reads;

  BundlesHandler(NodeView view, IndexReads reads) {
    this.view = view;
    this.reads = reads;
  }

  @Override
  public String path() {
    return "/v1/bundles";
  }

  @Override
  public Set<String> parameters() {
    return Set.of("stream", "from");
  }

  @Override
  public void handle(Exchange exchange) {
    if (view.hasPrivatePayloads()) {
      exchange.sendProblem(Problem.privatePayloads());
      return;
    }
    Parameters parameters = exchange.parameters();
    Optional<StreamId> stream =
        parameters.required(
            "stream", StreamHandler.STREAM_REMEDY, text -> Optional.of(StreamId.parse(text)));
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
        () -> json(page(stream.get(), from.get(), frontier)).encode(),
        text -> exchange.sendText(JSON, text));
  }

  /** For each stream, the bundle up to which the node may have pruned ([GC-1]). */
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

  private static JsonObject json(BundlePage page) {
    JsonArray bundles = new JsonArray();
    page.bundles().forEach(bundle -> bundles.add(json(bundle)));
    return new JsonObject().put("bundles", bundles).put("next", page.next().word());
  }

  private static JsonObject json(CertifiedBundle bundle) {
    BundleHeader header = bundle.header();
    Certificate proof = bundle.proof();
    JsonArray signers = new JsonArray();
    proof.signers().stream().forEach(signers::add);
    JsonArray signatures = new JsonArray();
    proof.signatures().forEach(signature -> signatures.add(signature.compact().toHexString()));
    return new JsonObject()
        .put("sequence", header.sequence())
        .put("epoch", header.epoch().number())
        .put("blockNumber", header.blockNumber())
        .put("blockHash", header.blockHash().toHex())
        .put("firstIndex", header.firstIndex())
        .put("lastIndex", header.lastIndex())
        .put("accBefore", header.accBefore().toHex())
        .put("accAfter", header.accAfter().toHex())
        .put("entries", bundle.body().encoded().toHexString())
        .put(
            "certificate",
            new JsonObject()
                .put("epoch", proof.attestation().epoch().number())
                .put("header", proof.attestation().header().toHex())
                .put("signers", signers)
                .put("signatures", signatures));
  }
}
