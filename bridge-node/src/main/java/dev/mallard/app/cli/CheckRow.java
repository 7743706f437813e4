package dev.mallard.app.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;

/**
 * One thing that was tried, also as {@code check --json} shows it.
 *
 * @param name what was tried
 * @param detail what came of it
 * @param remedy what to do; empty when ok
 */
record CheckRow(
    String name,
    Result result,
    String detail,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String remedy) {

  /** A warning does not fail the check. */
  enum Result {
    OK,
    WARNING,
    FAILURE
  }

  static CheckRow ok(String name, String detail) {
    return new CheckRow(name, Result.OK, detail, "");
  }

  /** Without a remedy it is ok. */
  static CheckRow warning(String name, String detail, String remedy) {
    return new CheckRow(name, remedy.isEmpty() ? Result.OK : Result.WARNING, detail, remedy);
  }

  static CheckRow fail(String name, String detail, String remedy) {
    return new CheckRow(name, Result.FAILURE, detail, remedy);
  }

  static CheckRow fail(String name, IOException cause, String remedy) {
    return fail(name, String.valueOf(cause.getMessage()), remedy);
  }
}
