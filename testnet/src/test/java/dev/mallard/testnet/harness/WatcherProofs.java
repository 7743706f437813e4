package dev.mallard.testnet.harness;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.stake.Hash32;
import dev.mallard.watcher.evidence.DataFolder;
import dev.mallard.watcher.evidence.Evidence;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.evidence.Sighting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Writes a watcher's data folder without running a watcher. */
public final class WatcherProofs {
  private WatcherProofs() {}

  /** Writes a proof that the destination accepted entry 1 before the source had sent it. */
  public static void write(Path root, ChainDescriptor source, ChainDescriptor destination)
      throws IOException {
    Instant time = Instant.EPOCH;
    InboxTrust trust = new InboxTrust(time, 0, /* isRewinding= */ false);
    Sighting seen = new Sighting(new StreamPosition(1, Hash32.ZERO), 1, time, trust, time);
    var absent = new SourceCheck.Result(SourceCheck.Outcome.ABSENT, 1, time, StreamPosition.START);
    var finding = new Proof.Finding("a", seen, List.of(new Proof.Response("b", absent)));
    String stream = source.id() + "-" + destination.id();
    Evidence evidence = new Evidence(stream, new Proof(time, 1, List.of(finding)), List.of());
    Set<String> inboxes = Set.of(DataFolder.inboxOf(source), DataFolder.inboxOf(destination));
    DataFolder folder = new DataFolder(root);
    Files.writeString(folder.path(evidence.name()), DataFolder.JSON.writeValueAsString(evidence));
    Files.writeString(
        folder.path(DataFolder.IDENTITY),
        DataFolder.JSON.writeValueAsString(new DataFolder.Identity(DataFolder.FORMAT, inboxes)));
  }
}
