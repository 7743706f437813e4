package dev.mallard.config.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves paths that no shell has expanded. A leading {@code ~} is the home folder; a leading
 * {@code ~user} or {@code $VARIABLE} is taken literally, with a {@link #warning}.
 *
 * <p>However, a path that exists exactly as written is used unexpanded, unless it is an empty
 * folder. This keeps nodes working whose data an earlier release put in a folder literally named
 * {@code ~}.
 */
public final class UserPaths {
  private static final String HOME = "~";
  private static final Pattern SHELL_SYNTAX = Pattern.compile("~|\\$[{A-Za-z_]");

  private UserPaths() {}

  /**
   * Resolves a user-supplied path, expanding a leading {@code ~}.
   *
   * @param base the folder against which a relative path is resolved
   * @throws IllegalArgumentException if the text is not a path or cannot be expanded; the message
   *     gives the reason
   */
  public static Path resolve(Path base, String text) {
    if (!startsAtHome(text) || existsLiterally(base, text)) {
      return base.resolve(text);
    }
    Path home = Path.of(System.getProperty("user.home", ""));
    if (!home.isAbsolute()) {
      throw new IllegalArgumentException("this user has no home folder: write the full path");
    }
    return Path.of(home.toString(), text.substring(HOME.length()));
  }

  /**
   * Returns a warning if a path begins with {@code ~} or {@code $VARIABLE}, but is used unexpanded.
   * The warning quotes only a path that exists, because other text may be a misplaced secret.
   */
  public static Optional<String> warning(Path base, String text) {
    if (!SHELL_SYNTAX.matcher(text).lookingAt()) {
      return Optional.empty();
    }
    if (!existsLiterally(base, text)) {
      return startsAtHome(text)
          ? Optional.empty()
          : Optional.of(
              "is taken literally, as a relative path: ~user and $VARIABLE are not expanded."
                  + " Write the full path, or begin the value with ./ to use it as written");
    }
    return Optional.of(
        ("is taken literally, because " + base.resolve(text).normalize() + " exists.")
            + " Begin the value with ./ to use it as written, or stop the node and move it to the"
            + " intended place");
  }

  private static boolean startsAtHome(String text) {
    return text.equals(HOME) || text.startsWith(HOME + "/");
  }

  /**
   * Returns whether the path exists as written, without expanding {@code ~} or variables; also true
   * if missing permissions prevent the check. An empty folder does not count, because one may be
   * left behind when an operator moves the data to the intended place.
   */
  private static boolean existsLiterally(Path base, String text) {
    Path literal = base.resolve(text);
    if (!Files.isDirectory(literal, LinkOption.NOFOLLOW_LINKS)) {
      return Files.exists(literal, LinkOption.NOFOLLOW_LINKS) || hasInaccessibleAncestor(literal);
    }
    try (Stream<Path> entries = Files.list(literal)) {
      return entries.findAny().isPresent();
    } catch (IOException unreadable) {
      return true;
    }
  }

  /**
   * Returns whether this user lacks execute permission on the path's nearest existing ancestor
   * folder, and so cannot tell whether the path exists.
   */
  private static boolean hasInaccessibleAncestor(Path path) {
    Path parent = path.getParent();
    return parent != null
        && (Files.isDirectory(parent)
            ? !Files.isExecutable(parent)
            : hasInaccessibleAncestor(parent));
  }
}
