package dev.mallard.app.cli;

/**
 * One thing that was tried.
 *
 * @param part what was tried
 * @param detail what came of it
 * @param remedy what to do; empty when ok, unless it is a warning
 */
record CheckRow(String part, boolean ok, String detail, String remedy) {
  static CheckRow ok(String part, String detail) {
    return new CheckRow(part, true, detail, "");
  }

  /** Does not fail the check. */
  static CheckRow warning(String part, String detail, String remedy) {
    return new CheckRow(part, true, detail, remedy);
  }

  boolean isWarning() {
    return ok && !remedy.isEmpty();
  }

  static CheckRow fail(String part, String detail, String remedy) {
    return new CheckRow(part, false, detail, remedy);
  }
}
