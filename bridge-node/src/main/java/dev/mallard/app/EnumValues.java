package dev.mallard.app;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts enum arguments. Like picocli, it accepts a constant's name or its text in any case, but
 * its error lists each value only once.
 */
final class EnumValues {
  private EnumValues() {}

  /** Registers a converter for each enum type that a command or its subcommands take. */
  static void register(CommandLine command) {
    command.getCommandSpec().args().stream()
        .flatMap(argument -> Stream.of(argument.auxiliaryTypes()))
        .filter(Class::isEnum)
        .forEach(type -> register(command, type));
    command.getSubcommands().values().forEach(EnumValues::register);
  }

  private static <T> void register(CommandLine command, Class<T> type) {
    command.registerConverter(type, text -> parse(text, List.of(type.getEnumConstants())));
  }

  private static <T> T parse(String text, List<T> values) {
    for (T value : values) {
      if (text.equalsIgnoreCase(value.toString())
          || text.equalsIgnoreCase(((Enum<?>) value).name())) {
        return value;
      }
    }
    String listed = values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    throw new TypeConversionException(
        "'" + text + "' is not one of: " + listed.toLowerCase(Locale.ROOT));
  }
}
