package dev.mallard.operations.family.model;

import java.util.Locale;

/**
 * Identifies what a {@link Finding} is about. Each area, such as health or the audit, has an enum
 * of its codes. Decisions and tests depend on the code and the severity, never on the wording.
 */
public interface FindingCode {
  /** Returns the enum constant's name. */
  String name();

  /** Returns the code as JSON has it, such as {@code rpc-chain-id}. */
  default String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a finding with this code and without a name. */
  default Finding finding(Severity severity, String detail, String remedy) {
    return new Finding(this, severity, "", detail, remedy);
  }

  default Finding warning(String detail) {
    return warning(detail, "");
  }

  default Finding warning(String detail, String remedy) {
    return finding(Severity.WARNING, detail, remedy);
  }

  default Finding unverified(String detail) {
    return unverified(detail, "");
  }

  default Finding unverified(String detail, String remedy) {
    return finding(Severity.UNVERIFIED, detail, remedy);
  }

  default Finding error(String detail) {
    return error(detail, "");
  }

  default Finding error(String detail, String remedy) {
    return finding(Severity.ERROR, detail, remedy);
  }
}
