package dev.mallard.watcher;

import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.watcher.evidence.Evidence;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.view.ChainView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores the proof of a forgery in a file. It also fetches the forged delivery with its signatures
 * and adds that to the file, before the destination's RPC endpoints can prune it.
 */
final class EvidenceFile {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  private final WatchContext context;
  private final Proof proof;
  private final String name;
  private final Poller<ChainView, RawDelivery> searches;
  private Evidence content;

  EvidenceFile(WatchContext context, List<ChainView> destination, Evidence content) {
    this.context = context;
    this.proof = content.proof();
    this.name = content.name();
    this.searches = new Poller<>(context, destination, TIMEOUT);
    this.content = content;
  }

  String name() {
    return name;
  }

  boolean isDismissed() {
    return context.store().files().isDismissed(content);
  }

  Proof proof() {
    return proof;
  }

  Path path() {
    return context.store().path(name);
  }

  /**
   * Writes the evidence found so far. Until a quorum of endpoints has returned the forged delivery,
   * it also searches for that in the background.
   */
  void poll() {
    if (searches.values().size() < context.quorum()
        && content.deliveries().size() < context.quorum()) {
      searches.start(RETRY_INTERVAL, this::search);
    }
    content =
        new Evidence(
            content.stream(),
            proof,
            Stream.concat(content.deliveries().stream(), searches.values().stream())
                .distinct()
                .toList());
    context.store().write(name, content);
  }

  /**
   * Fetches the forged delivery from one endpoint. It asks for the stream position that this
   * endpoint itself has reported, because another endpoint's report may be false.
   */
  private RawDelivery search(ChainView destination) throws IOException {
    Proof.Finding own =
        proof.findings().stream()
            .filter(finding -> finding.endpoint().equals(destination.name()))
            .findFirst()
            .orElse(proof.findings().getFirst());
    return destination.delivery(own.sighting().accepted());
  }
}
