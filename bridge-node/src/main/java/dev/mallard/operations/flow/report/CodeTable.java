package dev.mallard.operations.flow.report;

import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.text.TextTable;
import java.util.List;

/** Formats the releases of a deployment's contracts for a terminal. */
public final class CodeTable {
  private CodeTable() {}

  /** Returns a heading, and one line for each contract. */
  public static List<String> lines(List<CodeCheck> checks) {
    TextTable table = new TextTable(List.of("contract", "address", "code of release"));
    checks.forEach(code -> table.row(code.contract(), code.address().toHex(), code.build()));
    return table.lines();
  }
}
