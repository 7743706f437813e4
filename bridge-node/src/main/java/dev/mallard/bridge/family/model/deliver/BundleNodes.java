package dev.mallard.bridge.family.model.deliver;

import dev.mallard.bridge.family.model.IoFunction;
import dev.mallard.chain.MessageId;
import dev.mallard.picsou.internal.bundle.BundleSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The untrusted nodes that supply bundles. A node that fails is asked last from then on. */
public final class BundleNodes {
  private final List<BundleSource> nodes;
  private final MessageId target;

  public BundleNodes(List<? extends BundleSource> nodes, MessageId target) {
    this.nodes = new ArrayList<>(nodes);
    this.target = target;
  }

  /**
   * Returns the first good response, or fails with each node's reason.
   *
   * @param request fails with a description of the node's behaviour, such as "does not respond"
   */
  public <T> T ask(IoFunction<BundleSource, T> request) throws IOException {
    StringBuilder reasons = new StringBuilder();
    for (int tried = 0; tried < nodes.size(); tried++) {
      BundleSource node = nodes.getFirst();
      try {
        return send(request, node);
      } catch (IOException e) {
        reasons.append("\n  ").append(node.url()).append(' ').append(e.getMessage());
        nodes.add(nodes.removeFirst());
      }
    }
    throw new IOException(
        "no node could provide the bundles up to message " + target + ":" + reasons);
  }

  private static <T> T send(IoFunction<BundleSource, T> request, BundleSource node)
      throws IOException {
    try {
      return request.apply(node);
    } catch (IllegalArgumentException malformed) {
      throw new IOException("serves a malformed bundle: " + malformed.getMessage(), malformed);
    }
  }
}
