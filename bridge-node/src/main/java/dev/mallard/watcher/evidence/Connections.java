package dev.mallard.watcher.evidence;

import java.util.HashSet;
import java.util.Set;

/**
 * The pairs of bridged chains whose state a watcher's data folder holds. Each such connection is
 * the set of its two Inboxes, named by {@link DataFolder#inboxOf}.
 *
 * @param original the connection of a folder that began with two chains, and otherwise empty. Its
 *     files and alerts have the names that release 0.4.0 gave them
 * @param later all other connections
 */
public record Connections(Set<String> original, Set<Set<String>> later) {
  public static final String FILE = "connections";

  public Connections {
    original = Set.copyOf(original);
    later = Set.copyOf(later);
  }

  /**
   * Infers the connections of a folder that does not record them: two Inboxes form one connection,
   * and more Inboxes imply none.
   */
  public static Connections impliedBy(Set<String> inboxes) {
    return new Connections(inboxes.size() <= 2 ? inboxes : Set.of(), Set.of());
  }

  public boolean contains(Set<String> connection) {
    return original.equals(connection) || later.contains(connection);
  }

  public Connections with(Set<String> connection) {
    if (contains(connection)) {
      return this;
    }
    Set<Set<String>> more = new HashSet<>(later);
    more.add(connection);
    return new Connections(original, more);
  }

  /** Returns the Inboxes of all connections. */
  public Set<String> inboxes() {
    Set<String> inboxes = new HashSet<>(original);
    later.forEach(inboxes::addAll);
    return inboxes;
  }
}
