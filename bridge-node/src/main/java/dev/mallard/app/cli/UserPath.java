package dev.mallard.app.cli;

import dev.mallard.config.input.UserPaths;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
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
}
