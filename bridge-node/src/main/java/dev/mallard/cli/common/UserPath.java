package dev.mallard.cli.common;

import dev.mallard.config.input.UserPaths;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts every path argument and expands a leading {@code ~}, which shells do not expand in
 * {@code --dir=~/node}.
 */
public final class UserPath implements ITypeConverter<Path> {
  @Override
  public Path convert(String text) {
    if (text.startsWith("http://") || text.startsWith("https://")) {
      throw new TypeConversionException("expected a local path, not a URL");
    }
    try {
      return UserPaths.resolve(Path.of(""), text);
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(invalid.getMessage());
    }
  }

  /**
   * Warns of each path argument that contains shell syntax which is not expanded. This is separate
   * from {@link #convert}, because a converter cannot print.
   */
  public static void warnOfLiterals(CommandLine command) {
    command.getParseResult().matchedArgs().stream()
        .filter(argument -> List.of(argument.auxiliaryTypes()).contains(Path.class))
        .flatMap(UserPath::warnings)
        .distinct()
        .forEach(warning -> command.getErr().println("warning: " + warning));
  }

  private static Stream<String> warnings(ArgSpec argument) {
    String name =
        argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    return argument.stringValues().stream()
        .flatMap(text -> UserPaths.warning(Path.of(""), text).stream())
        .map(why -> name + " " + why);
  }
}
