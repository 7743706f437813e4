package dev.mallard.cli.governance;

import dev.mallard.chain.Printable;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.Terminal;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.DataFolder;
import dev.mallard.watcher.evidence.Evidence;
import dev.mallard.watcher.evidence.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard recover dismiss}: marks a watcher's proof of a forgery as dismissed, so that it
 * stops counting although the Inbox was not rewound.
 */
@Command(
    name = "dismiss",
    description = "Dismiss a watcher's proof of a forgery, such as one that a faulty RPC caused.",
    footer = {
      "",
      "Shows each standing proof, and asks for confirmation. The evidence file is kept.",
      "A running watcher notices the dismissal, if --evidence names its own data folder."
    },
    mixinStandardHelpOptions = true)
public final class DismissCommand extends BaseCommand {
  private final Terminal terminal = Terminal.ofProcess();

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private EvidenceOptions evidence = new EvidenceOptions();

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "Only the streams from this chain, by name or ID (default: all).")
  private @Nullable Long from;

  @Option(
      names = "--proof",
      paramLabel = "FILE",
      description = "Only the proof in the evidence file of this name (default: all).")
  private @Nullable Path proof;

  @Option(names = "--yes", description = "Do not ask for confirmation. It needs --proof.")
  private boolean yes;

  private record Found(DataFolder folder, StreamId stream, Evidence evidence) {
    Path file() {
      return folder.path(evidence.name());
    }
  }

  @Override
  public Integer call() throws IOException {
    require(!evidence.folders().isEmpty(), "name the watcher's data folder with --evidence");
    List<Found> proofs = find().stream().filter(this::isChosen).toList();
    if (proofs.isEmpty()) {
      require(proof == null, "--proof " + proof + " is not the file of a standing proof");
      return done("No proof stands.");
    }
    proofs.forEach(this::show);
    println(
        "Dismiss a proof only if an RPC or a clock was faulty, or the signers can do no more harm.",
        "Validators who sign entries before they are sent can also sign a theft.");
    // A script must not dismiss a proof that its operator has never seen.
    require(!yes || proof != null, "--yes dismisses only a proof that you name with --proof");
    int code = ExitCode.OK;
    for (Found one : proofs) {
      if (yes || confirms(one)) {
        one.folder().dismiss(one.evidence(), Instant.now());
        println(
            "Dismissed " + one.file() + ". The file is kept.",
            "If the source still refutes the Inbox's entries, the watcher records a new proof.");
      } else {
        println("The proof in " + one.file() + " still stands.");
        code = ExitCode.FAILED;
      }
    }
    return code;
  }

  private List<Found> find() throws IOException {
    List<ChainDescriptor> chains = bridge.descriptors();
    List<ChainDescriptor> sources =
        from == null ? chains : List.of(bridge.descriptor(new RsmId(from)));
    List<Found> found = new ArrayList<>();
    for (ChainDescriptor source : sources) {
      for (ChainDescriptor destination : chains) {
        if (!source.id().equals(destination.id())) {
          found.addAll(find(source, destination));
        }
      }
    }
    return found;
  }

  private List<Found> find(ChainDescriptor source, ChainDescriptor destination) throws IOException {
    StreamId stream = new StreamId(source.id(), destination.id());
    List<Found> found = new ArrayList<>();
    for (DataFolder folder : evidence.covering(source, destination, bridge.descriptors())) {
      // Open the destination only if the folder has evidence for this stream, so that other chains
      // need not be reachable.
      if (!folder.evidence(stream).isEmpty()) {
        folder
            .standing(source.id(), openChains().open(destination))
            .forEach(one -> found.add(new Found(folder, stream, one)));
      }
    }
    return found;
  }

  private boolean isChosen(Found one) {
    return proof == null || proof.endsWith(one.evidence().name() + ".json");
  }

  private void show(Found one) {
    Proof shown = one.evidence().proof();
    println(
        one.file() + ", proven at " + shown.provenAt() + ":", "  " + shown.describe(one.stream()));
    for (Proof.Finding finding : shown.findings()) {
      String sources =
          finding.source().stream().map(Proof.Response::endpoint).collect(Collectors.joining(", "));
      println("  " + Printable.of("shown by " + finding.endpoint() + ", refuted by " + sources));
    }
  }

  private boolean confirms(Found one) {
    return terminal
        .ask("Dismiss " + one.file() + "? [y/N] ")
        .orElseThrow(() -> usageError("there is no terminal to confirm on: add --yes and --proof"))
        .strip()
        .toLowerCase(Locale.ROOT)
        .startsWith("y");
  }
}
