package dev.mallard.cli.holder;

import dev.mallard.operations.family.model.Finding;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --accept} option, with which a user overrides one refusal at a time. */
public final class AcceptOption {
  @Option(
      names = "--accept",
      paramLabel = "CODE",
      split = ",",
      description =
          "Go on despite the one risk whose code a refusal has printed. Repeat it for each risk; --yes accepts none.")
  private List<String> codes = List.of();

  /** Returns whether the user has named a risk. */
  public boolean accepts(String code) {
    return codes.contains(code);
  }

  /** Prints the findings, and returns true if none of them refuses. */
  boolean review(List<Finding> findings, PrintWriter out) {
    findings.forEach(finding -> out.println("  " + finding.detail() + " " + finding.remedy()));
    List<Finding> refusals =
        findings.stream()
            .filter(one -> one.fails() && !(one.canBeAccepted() && accepts(one.code())))
            .toList();
    if (refusals.isEmpty()) {
      return true;
    }
    List<String> options =
        refusals.stream().map(one -> "--accept " + one.code()).distinct().toList();
    out.println(
        "Nothing was sent."
            + (refusals.stream().allMatch(Finding::canBeAccepted)
                ? " To send at your own risk, add " + String.join(" ", options)
                : ""));
    return false;
  }
}
