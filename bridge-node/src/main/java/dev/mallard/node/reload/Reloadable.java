package dev.mallard.node.reload;

import dev.mallard.config.NodeConfig;
import java.io.IOException;
import java.util.List;

/** A running node that can adopt a changed configuration. */
public interface Reloadable {
  /**
   * Adopts a configuration that differs from the present one in no {@code FixedSettings}.
   *
   * @return what has changed, a line each
   * @throws IOException if the node refuses it, and so changes nothing
   */
  List<String> reload(NodeConfig next) throws IOException;
}
