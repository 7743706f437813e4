package dev.mallard.cli.common;

import dev.mallard.config.input.PastedText;
import dev.mallard.operations.family.chain.ChainDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;

/**
 * The converter of every argument that selects a chain, by id or by name. Other options decide
 * which chains are known, so {@link ChainArguments} replaces a name with its id after parsing,
 * before the command runs. A number is always an id.
 */
public final class ChainName implements ITypeConverter<Long> {
  /** The placeholder for a name until it is resolved. No chain has this id. */
  private static final long UNRESOLVED = -1;

  /** A mixin that finds the chains of a command that was given no chain file. */
  public interface Directory {
    /** Returns the chains whose names the command accepts. */
    List<ChainDescriptor> findDescriptors() throws IOException;
  }

  @Override
  public Long convert(String text) {
    return id(text).orElse(UNRESOLVED);
  }

  public static Optional<Long> id(String text) {
    try {
      return Optional.of(Long.parseLong(PastedText.trim(text)));
    } catch (NumberFormatException name) {
      return Optional.empty();
    }
  }

  /**
   * Returns the id that the text gives, or that of the only chain with this name, ignoring case.
   * The name "chain 5" always matches the chain with id 5, so another chain cannot take its place
   * by adopting that name.
   *
   * @throws IllegalArgumentException if the name is unknown or ambiguous
   */
  public static long resolve(String text, List<? extends ChainDescriptor> known) {
    return id(text).orElseGet(() -> lookUp(PastedText.trim(text), known));
  }

  private static long lookUp(String name, List<? extends ChainDescriptor> known) {
    List<Long> matches =
        known.stream()
            .filter(chain ->
                chain.name().equalsIgnoreCase(name) || name.equalsIgnoreCase("chain " + chain.id()))
            .map(chain -> chain.id().value())
            .distinct()
            .toList();
    if (matches.size() == 1) {
      return matches.getFirst();
    }
    String labels =
        known.stream().map(ChainDescriptor::label).distinct().collect(Collectors.joining(", "));
    String problem =
        matches.isEmpty()
            ? "is not the name or id of a known chain"
            : "is the name of several chains, so give the id";
    throw new IllegalArgumentException(
        ("'" + name + "' " + problem)
            + (known.isEmpty() ? "; no chain file was found" : "; known chains: " + labels));
  }
}
