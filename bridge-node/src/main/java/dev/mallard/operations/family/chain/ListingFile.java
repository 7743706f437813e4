package dev.mallard.operations.family.chain;

import dev.mallard.chain.TextFile;
import dev.mallard.config.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Edits the lists of token routes and gas pools in a chain file. All other text stays as it is, so
 * undoing a change restores the file's {@link Fingerprint}, and a node can still read its private
 * RPC URL.
 */
public record ListingFile(Path path) {
  private static final Pattern LISTS =
      Pattern.compile(
          "(?m)^(?:# The (?:token routes|gas pools) that you trust;.*\\R)?"
              + "[ \\t]*[\"']?(?:routes|gas-pools)[\"']?[ \\t]*=[ \\t]*\\[(?:#.*|[^\\]#]++)*+\\].*\\R?");

  /** Fails if {@link #write} could not replace the file. */
  public void requireWritable() throws IOException {
    if (!Files.isRegularFile(path) || !Files.isWritable(path.toRealPath().resolveSibling("."))) {
      throw new IOException(
          "this command rewrites " + path + ", which must be a regular file in a writable folder");
    }
  }

  /**
   * Returns the chain file's text without its lists of token routes and gas pools. It ends with a
   * line break.
   */
  public String otherText() throws IOException {
    return otherText(TextFile.read(path));
  }

  /**
   * Returns the given text of a chain file without its lists of token routes and gas pools. It ends
   * with a line break.
   */
  public static String otherText(String whole) {
    String text = LISTS.matcher(whole).replaceAll("");
    return text.endsWith("\n") ? text : text + "\n";
  }

  /** Returns whether the file has a list of token routes or of gas pools. */
  public boolean hasLists() throws IOException {
    return LISTS.matcher(TextFile.read(path)).find();
  }

  /**
   * Returns the file's text with the given lists of token routes and gas pools. They are written
   * where the file's first such list was, or else at its end.
   */
  private String textWith(ListedApplications listed) throws IOException {
    Matcher first = LISTS.matcher(TextFile.read(path));
    StringBuilder text = new StringBuilder(otherText());
    return text.insert(first.find() ? first.start() : text.length(), listed.toToml()).toString();
  }

  /** Replaces the lists atomically. The file keeps its owner and permissions. */
  public void write(ListedApplications listed) throws IOException {
    requireWritable();
    SecretFile.replace(path, textWith(listed));
  }
}
