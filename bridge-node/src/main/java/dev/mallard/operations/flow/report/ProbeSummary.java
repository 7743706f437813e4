package dev.mallard.operations.flow.report;

import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.FamilyDetection;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Detects a chain's properties and whether it can be bridged, for {@code mallard probe}. */
public final class ProbeSummary {
  private ProbeSummary() {}

  record Document(
      boolean ok,
      String family,
      Optional<Long> chain,
      String client,
      Optional<BigInteger> gasPrice,
      Map<String, Assessment.Setting> profile,
      List<String> warnings,
      List<String> problems,
      Optional<String> validatorSource) {}

  /**
   * Probes the chain node at a URL. The report fails if the chain cannot be bridged.
   *
   * @param profile the settings that the user has given in place of detected ones
   */
  public static Report read(
      URI url, Map<String, String> profile, FamilyDetection detection, Feedback feedback)
      throws IOException {
    FamilyDetection.Found<Assessment> found =
        detection.detect(url, network -> network.probe(profile, feedback));
    found.network().close();
    detection.requireSupportedOptions(found.family(), feedback::usageError);
    Assessment chain = found.result();
    return Report.of(lines(chain), document(found.family(), chain), chain.problems().isEmpty());
  }

  private static List<String> lines(Assessment chain) {
    List<String> lines = new ArrayList<>(List.of(chain.headline()));
    chain.profile().forEach((name, setting) -> lines.add(line(name, setting)));
    lines.add("Validators: " + chain.validators().advice() + ".");
    chain.warnings().forEach(warning -> lines.add("Warning: " + warning + "."));
    chain.problems().forEach(problem -> lines.add("Problem: " + problem + "."));
    lines.add(
        chain.problems().isEmpty()
            ? "Verdict: this chain can be bridged. Next: mallard deploy"
            : "Verdict: this chain cannot be bridged as it is.");
    return lines;
  }

  private static String line(String name, Assessment.Setting setting) {
    return String.format(
        Locale.ROOT, "  %-21s %-10s %s", name, setting.value().orElse("-"), setting.evidence());
  }

  private static Document document(Family family, Assessment chain) {
    List<String> warnings = new ArrayList<>(chain.warnings());
    chain.validators().failure().ifPresent(warnings::add);
    return new Document(
        chain.problems().isEmpty(),
        family.traits().name(),
        chain.chain(),
        chain.client(),
        chain.gasPrice(),
        chain.profile(),
        warnings,
        chain.problems(),
        chain.validators().kind().map(StakeSource::label));
  }
}
