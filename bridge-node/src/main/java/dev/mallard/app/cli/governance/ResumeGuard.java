package dev.mallard.app.cli.governance;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.app.cli.CommandSupport;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.pause.Part;
import dev.mallard.bridge.family.model.stream.StandingProof;
import dev.mallard.bridge.flow.audit.Containment;
import dev.mallard.stake.RsmId;
import dev.mallard.watch.evidence.DataFolder;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keeps {@code mallard resume} from ending a pause that holds back a forgery. */
final class ResumeGuard extends CommandSupport {
  private static final String OVERRIDE = "--despite-forgery";

  @Option(
      names = OVERRIDE,
      description =
          "Resume even if a forgery is not contained. The forgers may then take the whole escrow.")
  private boolean isOverridden;

  @Mixin private EvidenceOptions evidence = new EvidenceOptions();

  private boolean hasNotedMissingEvidence;

  /** A reason not to resume, and the chain whose validators it concerns. */
  private record Problem(RsmId forgers, String text) {
    static Problem uncontained(RsmId source, RsmId destination, List<String> reasons) {
      return new Problem(
          source,
          ("a forgery from " + chainLabel(source) + " on " + chainLabel(destination))
              + (" is not contained:\n  " + String.join("\n  ", reasons)));
    }
  }

  /**
   * Returns why a chain's pauses for one remote chain must not end, or empty if they may.
   *
   * @param parts the contracts whose pauses would end
   * @param files all known chain files
   */
  Optional<String> refusal(
      Deployment chain, RsmId remote, List<Part> parts, List<ChainDescriptor> files) {
    Optional<ChainDescriptor> file = ChainDescriptor.find(files, remote);
    Optional<Problem> found;
    boolean isChecked = true;
    try {
      found =
          freesPayouts(chain, remote, parts) ? find(chain, remote, parts, files) : Optional.empty();
    } catch (IOException failure) {
      String check = "the check for a forgery from " + chainLabel(remote) + " on " + chain.label();
      found = Optional.of(new Problem(remote, check + " failed: " + failure.getMessage()));
      isChecked = false;
    }
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Problem problem = found.get();
    if (isOverridden) {
      warn(problem.text());
      return Optional.empty();
    }
    boolean hasRecovery =
        Stream.concat(Stream.of(chain.file()), file.stream())
            .allMatch(one -> one.family().equals(ChainDescriptor.DEFAULT_FAMILY));
    String runbook =
        hasRecovery
            ? "`mallard recover status --from " + problem.forgers() + "`"
            : "\"After a forgery\" in docs/operate/ALGORAND.md";
    String remedy = isChecked ? "Follow " + runbook : "Fix that error and repeat the command";
    return Optional.of(
        ("not resumed, because " + problem.text() + "\n" + remedy)
            + (". To resume anyway and risk the escrow, add " + OVERRIDE + "."));
  }

  /** An Inbox's pause holds back payouts only while the TokenBridge has no pause of its own. */
  private static boolean freesPayouts(Deployment chain, RsmId remote, List<Part> parts)
      throws IOException {
    return parts.contains(Part.TOKEN_BRIDGE)
        || (parts.contains(Part.INBOX)
            && !chain.pause(Part.TOKEN_BRIDGE, BigInteger.valueOf(remote.value())).isActive());
  }

  private Optional<Problem> find(
      Deployment chain, RsmId remote, List<Part> parts, List<ChainDescriptor> files)
      throws IOException {
    Optional<ChainDescriptor> file = ChainDescriptor.find(files, remote);
    if (evidence.folders().isEmpty() && !hasNotedMissingEvidence) {
      hasNotedMissingEvidence = true;
      warn(
          "no watcher's proofs were read, and only those show entries that were delivered before"
              + " they were sent: give a watcher's data folder with --evidence");
    }
    List<Path> evidenceFiles =
        file.isPresent()
            ? evidence.standing(file.get(), chain, files).stream().map(StandingProof::file).toList()
            : evidenceWithoutSource(chain, remote, files);
    List<String> proofs =
        evidenceFiles.stream().map(path -> "a watcher's proof stands in " + path).toList();
    Containment containment = new Containment(chain, remote, open(remote, file), this::warn);
    List<String> reasons = containment.reasonsToStayPaused(proofs);
    if (!reasons.isEmpty()) {
      return Optional.of(Problem.uncontained(remote, chain.id(), reasons));
    }
    // The Inbox must resume before these refunds can be delivered and cancelled.
    Optional<String> refunds =
        parts.contains(Part.TOKEN_BRIDGE) ? containment.provokedRefunds() : Optional.empty();
    return refunds.map(reason -> Problem.uncontained(chain.id(), remote, List.of(reason)));
  }

  /**
   * Without the source's chain file, only the destination's Inbox can identify a folder's bridge.
   */
  private List<Path> evidenceWithoutSource(
      Deployment chain, RsmId remote, List<ChainDescriptor> known) throws IOException {
    List<Path> files = new ArrayList<>();
    for (DataFolder folder : evidence.covering(chain.file(), chain.file(), known)) {
      folder.standing(remote, chain).forEach(one -> files.add(folder.path(one.name())));
    }
    return files;
  }

  private Optional<Deployment> open(RsmId remote, Optional<ChainDescriptor> file) {
    String unchecked =
        "the stream from " + chainLabel(remote) + " could not be checked for a forgery: ";
    if (file.isEmpty()) {
      warn(unchecked + "give that chain's file with --chain");
      return Optional.empty();
    }
    try {
      return Optional.of(openChains().open(file.get()));
    } catch (IOException unreachable) {
      warn(unchecked + unreachable.getMessage());
      return Optional.empty();
    }
  }
}
