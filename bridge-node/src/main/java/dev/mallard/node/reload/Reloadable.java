package dev.mallard.node.reload;

import dev.mallard.config.NodeConfig;
import java.io.IOException;
import java.util.List;

/** A running node that can adopt a changed configuration. */
public interface Reloadable {
  /**
   * Switches to a new configuration. It must not change any setting that needs a restart; see
   * {@code FixedSettings}.
   *
   * @return what has changed, a line each
   * @throws IOException if the node refuses the configuration, and so changes nothing
   */
  List<String> reload(NodeConfig next) throws IOException;
}
