package dev.mallard.cli.holder;

import dev.mallard.operations.family.model.AcceptedRisks;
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

  /** Returns whether the user has accepted the risk with this code. */
  public boolean accepts(String code) {
    return codes.contains(code);
  }

  /**
   * Returns the risks that the user has accepted. They print the findings that they review to
   * {@code out}.
   */
  public AcceptedRisks risks(PrintWriter out) {
    return new AcceptedRisks(codes, out::println);
  }
}
