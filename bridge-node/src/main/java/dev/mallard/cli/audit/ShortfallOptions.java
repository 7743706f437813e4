package dev.mallard.cli.audit;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.PastedText;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * The option by which {@code audit} and {@code watch} accept a known shortfall: an amount by which
 * a token's locked balance is below what the bridge owes.
 */
public final class ShortfallOptions extends CommandSupport {
  @Option(
      names = Acknowledgement.OPTION,
      paramLabel = "VALUE",
      description =
          "Accept exactly this past shortfall of one token; any other amount is a mismatch. After"
              + " a recovery, `mallard audit` prints the value. Repeat it for each token."
              + " With over two chains, append @ID of the connection's other chain.")
  private List<String> values = new ArrayList<>();

  /** Returns the shortfalls that the user accepts for the bridge between two chains. */
  public List<Acknowledgement> acknowledged(List<ChainDescriptor> chains) {
    return byConnection(chains).values().stream().flatMap(List::stream).toList();
  }

  /**
   * Returns the shortfalls that the user accepts, by pair of connected chains, with at most one for
   * each token. An invalid value is a usage error.
   */
  public Map<Set<RsmId>, List<Acknowledgement>> byConnection(List<ChainDescriptor> chains) {
    Map<Set<RsmId>, List<Acknowledgement>> found = new LinkedHashMap<>();
    for (String value : values) {
      String[] parts = PastedText.trim(value).split("@", 2);
      Acknowledgement next = parse(parts[0]);
      String given = Acknowledgement.OPTION + " " + next.value();
      RsmId origin = next.token().chain();
      require(
          ChainDescriptor.find(chains, origin).isPresent(),
          given + " names " + (chains.size() == 2 ? "neither" : "no") + " chain of this bridge");
      List<RsmId> others =
          chains.stream()
              .map(ChainDescriptor::id)
              .filter(
                  id -> !id.equals(origin) && (parts.length == 1 || parts[1].equals(id.toString())))
              .toList();
      require(
          others.size() == 1,
          given + " must end with @ID, which names the other chain of the token's connection");
      List<Acknowledgement> known =
          found.computeIfAbsent(Set.of(origin, others.getFirst()), _ -> new ArrayList<>());
      if (!known.contains(next)) {
        require(
            known.stream().noneMatch(earlier -> earlier.token().equals(next.token())),
            given + " is the second amount for that token: give only its total shortfall");
        known.add(next);
      }
    }
    return found;
  }

  private Acknowledgement parse(String value) {
    try {
      return Acknowledgement.parse(value);
    } catch (IllegalArgumentException invalid) {
      throw usageError(Acknowledgement.OPTION + " '" + value + "': " + invalid.getMessage());
    }
  }
}
