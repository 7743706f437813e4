package dev.mallard.operations.family;

import dev.mallard.operations.family.model.IoFunction;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the family of the chain node at a URL. It sends no requests of its own: each family in turn
 * begins the command's work, until one recognizes the node.
 *
 * @param isGiven tells whether the user gave a command-line option
 */
public record FamilyDetection(Predicate<String> isGiven) {
  /** A node's family and network, which the caller closes, and the result of its attempt. */
  public record Found<T>(Family family, Network network, T result) {}

  /**
   * Tries the default family first, unless an option of another family was given. If no family
   * recognizes the node, throws the first failure.
   *
   * @param attempt the command's first use of the node, which throws {@link
   *     UnrecognizedNodeException} if the node may belong to another family
   */
  public <T> Found<T> detect(URI rpc, IoFunction<Network, T> attempt) throws IOException {
    Family defaultFamily = Families.all().getFirst();
    List<Family> families = new ArrayList<>(Families.all());
    families.sort(
        Comparator.comparing(
            family -> family.equals(defaultFamily) || givenOptions(family).findAny().isEmpty()));
    List<IOException> failures = new ArrayList<>();
    for (Family family : families) {
      Network network = family.network(rpc);
      try {
        return new Found<>(family, network, attempt.apply(network));
      } catch (UnrecognizedNodeException unrecognized) {
        network.close();
        failures.add(unrecognized);
      } catch (IOException | RuntimeException failed) {
        network.close();
        throw failed;
      }
    }
    throw failures.getFirst();
  }

  /** Throws the usage error for the first given option that only other families support. */
  public void requireSupportedOptions(
      Family family, Function<String, RuntimeException> usageError) {
    for (String option : Families.all().stream().flatMap(this::givenOptions).toList()) {
      if (!family.traits().texts().ownOptions().contains(option)) {
        throw usageError.apply(
            option
                + " does not apply to this chain, whose family is "
                + family.traits().name()
                + ": leave it out");
      }
    }
  }

  private Stream<String> givenOptions(Family family) {
    return family.traits().texts().ownOptions().stream().filter(isGiven);
  }
}
