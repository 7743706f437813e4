package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.chain.InboxState;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the finalized Inbox state with the certified bundles that this replica receives, to
 * detect forgeries ([EPOCH-9]). The two conflict only if the source's validators have certified
 * something that their chain did not send. Confined to the stream's event loop, except for {@link
 * #finalized}, {@link #divergence} and {@link #isRewound}.
 */
public final class InboxCheck {
  /**
   * The headers of the bundles that this replica has stored or is storing, by bundle number. Those
   * before the Inbox's last finalized bundle are removed, to bound memory ([G-4]).
   */
  private final NavigableMap<Long, BundleHeader> headers = new TreeMap<>();

  private volatile @Nullable InboxState inbox;
  private volatile String divergence = "";
  private volatile boolean isRewound;

  InboxCheck(List<BundleHeader> held) {
    held.forEach(header -> headers.put(header.sequence(), header));
  }

  /** Records the Inbox's finalized state, and returns false if it contradicts a held bundle. */
  boolean onFinalized(InboxState state) {
    InboxState before = inbox;
    isRewound |= before != null && state.count() < before.count();
    inbox = state;
    long sequence = state.sequence();
    Optional<BundleHeader> contradicted =
        Stream.of(headers.floorEntry(sequence), headers.higherEntry(sequence))
            .filter(Objects::nonNull)
            .map(Map.Entry::getValue)
            .filter(this::contradicts)
            .findFirst();
    contradicted.ifPresent(this::onCertified);
    boolean hasMoved = before != null && before.count() != state.count();
    if (contradicted.isEmpty() && hasMoved && headers.containsKey(sequence)) {
      divergence = "";
    }
    headers.headMap(sequence, false).clear();
    return contradicted.isEmpty();
  }

  /** Records a verified bundle that is about to be written, and compares it with the Inbox. */
  void onHeld(BundleHeader header) {
    headers.put(header.sequence(), header);
    onCertified(header);
  }

  /**
   * Compares a validly certified bundle with the Inbox's finalized state, and records any
   * contradiction for {@link #divergence} to report.
   */
  void onCertified(BundleHeader header) {
    InboxState state = inbox;
    if (state != null && contradicts(header)) {
      divergence =
          "its state after bundle "
              + state.sequence()
              + " (entry "
              + state.count()
              + ") contradicts the certified bundle "
              + header.sequence();
    }
  }

  /** Returns whether the header and the Inbox's state cannot both belong to the same stream. */
  boolean contradicts(BundleHeader header) {
    InboxState state = inbox;
    if (state == null || state.acc().equals(Hash32.ZERO)) {
      return false; // The Inbox has not been read yet, is empty, or keeps no accumulator.
    }
    long ahead = header.sequence() - state.sequence();
    if (ahead == 0) {
      return header.lastIndex() != state.count() || !header.accAfter().equals(state.acc());
    }
    if (ahead == 1) {
      return header.firstIndex() != state.count() + 1 || !header.accBefore().equals(state.acc());
    }
    return ahead > 0 ? header.firstIndex() <= state.count() : header.lastIndex() >= state.count();
  }

  /**
   * Describes how the Inbox's finalized state contradicts a certified bundle, which indicates a
   * forgery; empty if no contradiction is known.
   */
  public String divergence() {
    return divergence;
  }

  /** Returns the Inbox's newest finalized state, once it has been read. */
  public Optional<InboxState> finalized() {
    return Optional.ofNullable(inbox);
  }

  /** Returns whether the Inbox's finalized entry count has been seen to decrease. */
  public boolean isRewound() {
    return isRewound;
  }
}
