package dev.mallard.text;

import java.util.List;

/**
 * The result of a command, as text for people and as a document for {@code --json}.
 *
 * <p>An operation that reads several chains or nodes prints the text about each as soon as it has
 * been read, so that a slow or failing one does not hide the others. Its report has only the
 * remaining lines.
 *
 * @param lines the text, or the end of it
 * @param document the value that {@code --json} prints, which covers the whole result
 * @param verdict decides the exit code
 */
public record Report(List<String> lines, Object document, Verdict verdict) {
  /** The outcome of a command's checks, which decides its exit code. */
  public enum Verdict {
    OK,
    FAILED,
    /** No check has failed, but at least one could not be decided. */
    UNDECIDED,
    /** The configuration has errors, so nothing else was checked. */
    MISCONFIGURED
  }

  /** Returns the report of a command that checks nothing. */
  public static Report of(List<String> lines, Object document) {
    return new Report(lines, document, Verdict.OK);
  }

  /** Returns the report of a command whose checks either pass or fail. */
  public static Report of(List<String> lines, Object document, boolean isOk) {
    return new Report(lines, document, isOk ? Verdict.OK : Verdict.FAILED);
  }
}
