package dev.mallard.app.cli.check;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.bridge.family.model.Finding;
import dev.mallard.bridge.family.model.Finding.Code;
import java.io.IOException;
import java.util.List;

/**
 * The result of one check, which is also an element of the {@code check --json} output.
 *
 * @param code identifies the check, as listed in docs/reference/CODES.md
 * @param name the subject of the check
 * @param detail what the check observed
 * @param remedy the advice on how to fix the problem, or an empty string if the result is OK
 * @param title the name as people see it, which may have the name of its chain
 */
public record CheckRow(
    String code,
    String name,
    Result result,
    String detail,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String remedy,
    @JsonIgnore String title) {
  CheckRow(String code, String name, Result result, String detail, String remedy) {
    this(code, name, result, detail, remedy, name);
  }

  /** The verdict of a check. A warning does not make the command fail. */
  public enum Result {
    OK,
    /**
     * The check cannot pass until a later step of the set-up. Only {@code validator setup} reports
     * it.
     */
    PENDING,
    WARNING,
    FAILURE
  }

  static CheckRow of(Finding finding) {
    CheckRow row =
        switch (finding.severity()) {
          case OK -> ok(finding.code(), finding.part(), finding.detail());
          case WARNING ->
              warning(finding.code(), finding.part(), finding.detail(), finding.remedy());
          case INCOMPLETE, ERROR ->
              fail(finding.code(), finding.part(), finding.detail(), finding.remedy());
        };
    return row.titled(finding.title());
  }

  CheckRow titled(String text) {
    return new CheckRow(code, name, result, detail, remedy, text);
  }

  /**
   * Completes a name such as "registry of" with a chain: by its id in JSON, and by its label in
   * text.
   */
  CheckRow about(Object chain) {
    return new CheckRow(
        code,
        (name + " chain " + chain).strip(),
        result,
        detail,
        remedy,
        (name + " " + chainLabel(chain)).strip());
  }

  static CheckRow ok(Code code, String name, String detail) {
    return new CheckRow(code.id(), name, Result.OK, detail, "");
  }

  /** Returns a warning, or an OK result if the remedy is empty. */
  static CheckRow warning(Code code, String name, String detail, String remedy) {
    return new CheckRow(
        code.id(), name, remedy.isEmpty() ? Result.OK : Result.WARNING, detail, remedy);
  }

  static CheckRow fail(Code code, String name, String detail, String remedy) {
    return new CheckRow(code.id(), name, Result.FAILURE, detail, remedy);
  }

  static CheckRow fail(Code code, String name, IOException cause, String remedy) {
    return fail(code, name, String.valueOf(cause.getMessage()), remedy);
  }

  static CheckRow pending(Code code, String name, String detail) {
    return new CheckRow(code.id(), name, Result.PENDING, detail, "");
  }

  boolean is(Code check) {
    return code.equals(check.id());
  }

  /** Returns whether the check makes its command fail. */
  public boolean fails() {
    return result == Result.FAILURE;
  }

  /** Returns the result as text, followed by the remedy of a warning or failure. */
  public List<String> lines() {
    String line = title + ": " + detail;
    return switch (result) {
      case OK -> List.of("ok    " + line);
      case PENDING -> List.of("pending " + line);
      case WARNING -> List.of("WARN  " + line, "      -> " + remedy);
      case FAILURE -> List.of("FAIL  " + line, "      -> " + remedy);
    };
  }
}
