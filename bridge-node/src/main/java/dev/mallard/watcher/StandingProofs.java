package dev.mallard.watcher;

import dev.mallard.watcher.evidence.Evidence;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.view.ChainView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a stream's proofs of forgery in force until the Inbox is rewound, or an operator dismisses
 * them. The validators who forged the entries cannot end a proof, not even by having the source
 * send those entries later. Used by one thread.
 */
final class StandingProofs {
  /**
   * The most proofs per stream. It bounds the files, searches and alerts that Byzantine validators
   * can cause by repeatedly delivering entries before the source sends them.
   */
  private static final int STANDING_MAX = 16;

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final WatchContext context;
  private final WatchedStream stream;
  private final String name;
  private final List<Standing> standing = new ArrayList<>();
  private final Set<String> rewound = new HashSet<>();

  /**
   * The evidence files in the data folder that are missing from the stored list of proofs. Release
   * 0.4.0 left such files behind when it resolved a forgery's alert.
   */
  private final List<EvidenceFile> unlisted = new ArrayList<>();

  /**
   * Asks each endpoint whether a rewind of the Inbox has undone the proven forgeries. The keys are
   * the names of the evidence files.
   */
  private final Poller<ChainView, Map<String, Boolean>> rewinds;

  /**
   * A proof of forgery that is still in force.
   *
   * @param subject distinguishes its alert from those of the stream's other proofs
   * @param causesPauses false if only an older release or a stale endpoint has shown the forgery
   */
  record Standing(EvidenceFile file, String subject, boolean causesPauses) {}

  record SavedProof(Proof proof, String subject, boolean causesPauses) {}

  record Saved(List<SavedProof> standing, Set<String> rewound) {}

  /**
   * Restores the stored proofs. If there is no such file, it starts with {@code older}, the single
   * active proof that release 0.4.0 stored.
   */
  StandingProofs(WatchContext context, WatchedStream stream, Optional<Proof> older)
      throws IOException {
    this.context = context;
    this.stream = stream;
    this.name = "proofs-" + stream.id();
    this.rewinds = new Poller<>(context, stream.destination(), TIMEOUT);
    List<SavedProof> inherited =
        older.stream().map(proof -> new SavedProof(proof, "", /* causesPauses= */ false)).toList();
    Saved saved = context.store().read(name, Saved.class).orElse(new Saved(inherited, Set.of()));
    rewound.addAll(saved.rewound());
    for (SavedProof one : saved.standing()) {
      Evidence bare = withoutDeliveries(one.proof());
      Evidence stored = context.store().read(bare.name(), Evidence.class).orElse(bare);
      standing.add(new Standing(open(stored), one.subject(), one.causesPauses()));
    }
    for (Evidence stored : context.store().files().evidence(stream.id())) {
      if (!isListed(stored.name())) {
        unlisted.add(open(stored));
      }
    }
  }

  private Evidence withoutDeliveries(Proof proof) {
    return new Evidence(stream.id().toString(), proof, List.of());
  }

  private EvidenceFile open(Evidence evidence) {
    return new EvidenceFile(context, stream.destination(), evidence);
  }

  private boolean isListed(String file) {
    return rewound.contains(file)
        || standing.stream().anyMatch(one -> one.file().name().equals(file));
  }

  List<Standing> standing() {
    return List.copyOf(standing);
  }

  boolean isEmpty() {
    return standing.isEmpty();
  }

  /**
   * Returns whether a proof is in force, or an older evidence file shows a forgery that is not yet
   * known to be undone.
   */
  boolean mayStand() {
    return !standing.isEmpty() || !unlisted.isEmpty();
  }

  List<Proof> all() {
    return standing.stream().map(one -> one.file().proof()).toList();
  }

  List<Proof> causingPauses() {
    return standing.stream().filter(Standing::causesPauses).map(one -> one.file().proof()).toList();
  }

  void removeDismissed() {
    standing.removeIf(one -> one.file().isDismissed());
    unlisted.removeIf(EvidenceFile::isDismissed);
  }

  /**
   * Removes the proofs that a rewind of the Inbox has ended, and adds new ones.
   *
   * @param current the proof from this poll, if the source contradicts the Inbox
   */
  void update(InboxQuorum inbox, Optional<Proof> current) {
    removeRewound(inbox);
    boolean hasAllResponses = rewinds.results().size() == stream.destination().size();
    for (EvidenceFile file : List.copyOf(unlisted)) {
      if (!inbox.mayBeRewound(file.proof())
          || inbox.stillShows(file.proof())
          || (hasAllResponses && !isRewound(file))) {
        unlisted.remove(file);
        add(file);
      }
    }
    current
        .filter(proof -> isNew(proof, inbox))
        .map(proof -> open(withoutDeliveries(proof)))
        // A file's name has the proof's time in seconds. If the name is taken, a poll in a later
        // second adds the proof.
        .filter(file -> !isListed(file.name()) && !file.isDismissed())
        .ifPresent(this::add);
    if (inbox.isRefuted()) {
      standing.replaceAll(one ->
          inbox.stillShows(one.file().proof()) || standing.size() >= STANDING_MAX
              ? new Standing(one.file(), one.subject(), /* causesPauses= */ true)
              : one);
    }
  }

  /**
   * Returns whether a proof shows a further forgery. Deliveries that follow already refuted
   * entries, and the Inbox's positions while it is being rewound, belong to the known forgery.
   */
  private boolean isNew(Proof proof, InboxQuorum inbox) {
    return standing.isEmpty()
        || (standing.size() < STANDING_MAX
            && !proof.trust().isRewinding()
            && all().stream().noneMatch(inbox::stillShows));
  }

  private void add(EvidenceFile file) {
    standing.add(
        new Standing(file, standing.isEmpty() ? "" : file.name(), /* causesPauses= */ false));
  }

  private void removeRewound(InboxQuorum inbox) {
    List<EvidenceFile> candidates =
        Stream.concat(standing.stream().map(Standing::file), unlisted.stream())
            .filter(file -> inbox.mayBeRewound(file.proof()) && !inbox.stillShows(file.proof()))
            .toList();
    if (candidates.isEmpty()) {
      return;
    }
    rewinds.start(
        context.settings().auditInterval(),
        view -> {
          Map<String, Boolean> results = new HashMap<>();
          for (EvidenceFile file : candidates) {
            results.put(file.name(), view.isRewound(file.proof()));
          }
          return results;
        });
    candidates.stream().filter(this::isRewound).map(EvidenceFile::name).forEach(rewound::add);
    standing.removeIf(one -> rewound.contains(one.file().name()));
    unlisted.removeIf(file -> rewound.contains(file.name()));
  }

  private boolean isRewound(EvidenceFile file) {
    return rewinds.values().stream().filter(one -> one.getOrDefault(file.name(), false)).count()
        >= context.quorum();
  }

  /**
   * Writes the list of proofs and then their evidence files. The list comes first, because a
   * restart can restore the evidence files from it.
   */
  void save() {
    List<SavedProof> proofs =
        standing.stream()
            .map(one -> new SavedProof(one.file().proof(), one.subject(), one.causesPauses()))
            .toList();
    context.store().write(name, new Saved(proofs, Set.copyOf(rewound)));
    standing.forEach(one -> one.file().poll());
  }
}
