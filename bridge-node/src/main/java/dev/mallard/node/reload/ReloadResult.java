package dev.mallard.node.reload;

import java.util.List;

/**
 * A node's response to a request to reload its configuration.
 *
 * @param lines what has changed, or why nothing has
 */
public record ReloadResult(Outcome outcome, List<String> lines) {
  /**
   * The result of a reload. The node's configuration is unchanged unless it is {@link #APPLIED}.
   */
  public enum Outcome {
    APPLIED,
    INVALID,
    NEEDS_RESTART,
    REFUSED
  }

  public ReloadResult {
    lines = List.copyOf(lines);
  }
}
