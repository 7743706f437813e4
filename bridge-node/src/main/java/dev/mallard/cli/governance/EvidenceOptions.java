package dev.mallard.cli.governance;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.DataFolder;
import dev.mallard.watcher.evidence.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that names the watchers' data folders, whose proofs of forgery a command reads. */
public final class EvidenceOptions {
  private static final Path DEFAULT_FOLDER = Path.of("watch-data");

  @Option(
      names = "--evidence",
      paramLabel = "FOLDER",
      description =
          "A watcher's data folder, or a copy of it, with its proofs of forgery. Repeat for each"
              + " watcher (default: watch-data, if it exists).")
  private List<Path> folders = List.of();

  /** Returns the given folders, or else the default one if it exists. */
  public List<Path> folders() {
    return folders.isEmpty() && !Files.notExists(DEFAULT_FOLDER)
        ? List.of(DEFAULT_FOLDER)
        : folders.stream().distinct().toList();
  }

  /**
   * Returns the watchers' proofs of forgery for a stream, oldest first. It omits those that an
   * operator has dismissed, or that a completed rewind of the Inbox has ended. It sends requests
   * only to the destination.
   *
   * @param known all chains of the command, whose other connections may have watchers too
   * @throws IOException if a folder is missing, is damaged or belongs to another bridge
   */
  public List<StandingProof> standing(
      ChainDescriptor source, Deployment destination, List<ChainDescriptor> known)
      throws IOException {
    StreamId stream = new StreamId(source.id(), destination.id());
    List<StandingProof> proofs = new ArrayList<>();
    for (DataFolder folder : covering(source, destination.file(), known)) {
      for (Evidence one : folder.standing(source.id(), destination)) {
        proofs.add(one.proof().asStanding(stream, folder.path(one.name())));
      }
    }
    proofs.sort(Comparator.comparing(StandingProof::provenAt));
    return proofs;
  }

  /** Fails, without a request to a chain, if a folder is missing or belongs to another bridge. */
  void requireReadable(List<StreamOptions.Route> routes) throws IOException {
    for (StreamOptions.Route route : routes) {
      var _ = covering(route.source(), route.destination(), route.known());
    }
  }

  /** Returns the data folders of those watchers that watch both given chains. */
  List<DataFolder> covering(
      ChainDescriptor first, ChainDescriptor second, List<ChainDescriptor> known)
      throws IOException {
    List<DataFolder> covering = new ArrayList<>();
    for (Path path : folders()) {
      DataFolder folder = new DataFolder(path);
      if (folder.covers(first, second, known)) {
        covering.add(folder);
      }
    }
    return covering;
  }
}
