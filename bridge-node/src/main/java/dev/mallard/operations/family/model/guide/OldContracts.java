package dev.mallard.operations.family.model.guide;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import java.util.List;
import java.util.Optional;

/**
 * A version of one chain's contracts, of any chain family, that has known weaknesses.
 *
 * @param weaknesses one clause each, the most serious first
 */
public record OldContracts(String version, List<String> weaknesses) {
  public OldContracts {
    if (weaknesses.isEmpty()) {
      throw new IllegalArgumentException("version " + version + " has no known weakness");
    }
    weaknesses = List.copyOf(weaknesses);
  }

  /** Returns the version with its weaknesses, or empty if it has none. */
  public static Optional<OldContracts> of(String version, List<String> weaknesses) {
    return weaknesses.isEmpty()
        ? Optional.empty()
        : Optional.of(new OldContracts(version, weaknesses));
  }

  /** Returns a warning for each weakness. */
  public List<Finding> findings(String name, String remedy) {
    String prefix = "in version " + version + ", ";
    return weaknesses.stream()
        .map(weakness ->
            Finding.warning(Finding.Code.KNOWN_WEAKNESS, name, prefix + weakness, remedy))
        .toList();
  }

  /** Returns one governance warning that lists all the weaknesses. */
  public Notice notice() {
    String text = "the contracts are version " + version + ": " + String.join("; ", weaknesses);
    return new Notice(Kind.WEAKNESS, Optional.empty(), Optional.empty(), text);
  }
}
