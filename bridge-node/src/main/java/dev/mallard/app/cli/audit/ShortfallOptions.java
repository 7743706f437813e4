package dev.mallard.app.cli.audit;

import dev.mallard.app.cli.CommandSupport;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.audit.Acknowledgement;
import dev.mallard.bridge.family.model.token.TokenId;
import dev.mallard.config.input.PastedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option by which {@code audit} and {@code watch} accept a known shortfall. */
public final class ShortfallOptions extends CommandSupport {
  @Option(
      names = Acknowledgement.OPTION,
      paramLabel = "VALUE",
      description =
          "Accept exactly this past shortfall of one token; any other amount is a mismatch. After"
              + " a recovery, `mallard audit` prints the value. Repeat it for each token.")
  private List<String> values = new ArrayList<>();

  /** Returns at most one acknowledgement for each token. An invalid one is a usage error. */
  public List<Acknowledgement> acknowledged(List<ChainDescriptor> chains) {
    Map<TokenId, Acknowledgement> byToken = new LinkedHashMap<>();
    for (String value : values) {
      Acknowledgement next = parse(value);
      String given = Acknowledgement.OPTION + " " + next.value();
      require(
          chains.stream().anyMatch(chain -> chain.id().equals(next.token().chain())),
          given + " names neither chain of this bridge");
      Acknowledgement earlier = byToken.put(next.token(), next);
      require(
          earlier == null || earlier.equals(next),
          given + " is the second amount for that token: give only its total shortfall");
    }
    return List.copyOf(byToken.values());
  }

  private Acknowledgement parse(String value) {
    try {
      return Acknowledgement.parse(PastedText.trim(value));
    } catch (IllegalArgumentException invalid) {
      throw usageError(Acknowledgement.OPTION + " '" + value + "': " + invalid.getMessage());
    }
  }
}
