package dev.mallard.cli.admin;

import dev.mallard.chain.spi.Notation;
import dev.mallard.cli.common.Converters;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;

/**
 * A token as a user has written it: its address in hex, or its ID in the notation of its kind of
 * chain, such as an Algorand asset ID.
 */
record TokenArgument(String text, BridgeAddress address) {
  /**
   * Parses a token's ID in the notation of any kind of chain, or returns empty if the text is no
   * such ID.
   */
  static Optional<TokenArgument> parseId(String text) {
    return Families.all().stream()
        .flatMap(family -> family.traits().notation().parseContract(text.strip()).stream())
        .findFirst()
        .map(address -> new TokenArgument(text.strip(), address));
  }

  /** Returns whether this token is written in the form that the given kind of chain uses. */
  boolean suits(Family family) {
    Notation notation = family.traits().notation();
    return notation.contractForm().isPresent()
        ? notation.parseContract(text).isPresent()
        : parseId(text).isEmpty();
  }

  /** Parses an option's value. */
  static final class Converter implements ITypeConverter<TokenArgument> {
    @Override
    public TokenArgument convert(String text) {
      return parseId(text)
          .orElseGet(() -> new TokenArgument(text, new Converters.Address().convert(text)));
    }
  }
}
