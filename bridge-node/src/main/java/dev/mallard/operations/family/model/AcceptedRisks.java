package dev.mallard.operations.family.model;

import java.util.List;
import java.util.function.Consumer;

/**
 * The risks despite which a user wants a command to go on.
 *
 * @param codes the values of {@code --accept}
 * @param out receives the lines that {@link #review} prints
 */
public record AcceptedRisks(List<String> codes, Consumer<String> out) {
  public boolean accepts(String code) {
    return codes.contains(code);
  }

  /**
   * Prints the findings, and returns whether the command may go on: each failure among them must be
   * a risk that the user has accepted.
   */
  public boolean review(List<Finding> findings) {
    findings.forEach(finding -> out.accept("  " + finding.detail() + " " + finding.remedy()));
    List<Finding> refusals =
        findings.stream()
            .filter(one -> one.fails() && !(one.canBeAccepted() && accepts(one.code())))
            .toList();
    if (refusals.isEmpty()) {
      return true;
    }
    List<String> options =
        refusals.stream().map(one -> "--accept " + one.code()).distinct().toList();
    out.accept(
        "Nothing was sent."
            + (refusals.stream().allMatch(Finding::canBeAccepted)
                ? " To send at your own risk, add " + String.join(" ", options)
                : ""));
    return false;
  }
}
