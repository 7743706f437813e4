package dev.mallard.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads paths that no shell has expanded. A leading {@code ~} is the home folder; {@code ~user} and
 * {@code $VARIABLE} are refused.
 *
 * <p>Earlier releases took all of these literally, and may have created a store in a folder named
 * {@code ~}. A path that exists literally therefore keeps its meaning.
 */
public final class UserPaths {
  private static final String HOME = "~";
  private static final Pattern SHELL_SYNTAX = Pattern.compile("~|\\$[{A-Za-z_]");

  private UserPaths() {}

  /**
   * Returns the path that a user means.
   *
   * @param base where relative paths start
   * @throws IllegalArgumentException with the reason, if it is no path or cannot be expanded
   */
  public static Path resolve(Path base, String text) {
    if (!SHELL_SYNTAX.matcher(text).lookingAt() || existsLiterally(base, text)) {
      return base.resolve(text);
    }
    if (!text.equals(HOME) && !text.startsWith(HOME + "/")) {
      throw new IllegalArgumentException(
          "~user and $VARIABLE are not expanded: write the full path, or begin it with ~/ or ./");
    }
    Path home = Path.of(System.getProperty("user.home", ""));
    if (!home.isAbsolute()) {
      throw new IllegalArgumentException("this user has no home folder: write the full path");
    }
    return Path.of(home.toString(), text.substring(HOME.length()));
  }

  /** Says so if a path is taken literally although it looks like one that a shell would expand. */
  static Optional<String> warning(Path base, String text) {
    if (!SHELL_SYNTAX.matcher(text).lookingAt() || !existsLiterally(base, text)) {
      return Optional.empty();
    }
    return Optional.of(
        ("is taken literally, because " + base.resolve(text).normalize() + " exists.")
            + " Begin the value with ./ to keep that, or stop the node and move it to the intended place");
  }

  /** An empty folder does not count: its content has been moved. */
  private static boolean existsLiterally(Path base, String text) {
    Path literal = base.resolve(text);
    if (!Files.isDirectory(literal, LinkOption.NOFOLLOW_LINKS)) {
      return Files.exists(literal, LinkOption.NOFOLLOW_LINKS) || isHidden(literal);
    }
    try (Stream<Path> entries = Files.list(literal)) {
      return entries.findAny().isPresent();
    } catch (IOException unreadable) {
      return true;
    }
  }

  /** Whether a folder above it is closed to this user, so that it may exist. */
  private static boolean isHidden(Path path) {
    Path above = path.getParent();
    return above != null
        && (Files.isDirectory(above) ? !Files.isExecutable(above) : isHidden(above));
  }
}
