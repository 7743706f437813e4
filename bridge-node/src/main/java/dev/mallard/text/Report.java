package dev.mallard.text;

import java.util.List;

/**
 * The result of a command, in the forms for people and for programs.
 *
 * <p>A use case that reads several chains or nodes hands over the text about each as soon as it has
 * been read, so that a slow or failing one does not hide the others. Its report has only the
 * remaining lines.
 *
 * @param lines the text, or the end of it
 * @param document the value that {@code --json} prints, which covers the whole result
 * @param verdict decides the exit code
 */
public record Report(List<String> lines, Object document, Verdict verdict) {
  /** Whether the command has found what it checks to be in order. */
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
