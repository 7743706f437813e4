package dev.mallard.node.link;

import dev.mallard.chain.ValidatorList;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.replica.CheckpointExchange;
import dev.mallard.picsou.internal.replica.stream.Checkpoint;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Selects, from the checkpoints that remote peers have sent, one that is certified by a validator
 * set still in its trusting period, according to the local chain's finalized registry ([CATCH-2]).
 * Blocks on RPC calls.
 */
final class CheckpointTrust {
  private final ValidatorList registry;
  private final Topology topology;
  private final CheckpointExchange exchange;

  CheckpointTrust(ValidatorList registry, Topology topology, CheckpointExchange exchange) {
    this.registry = registry;
    this.topology = topology;
    this.exchange = exchange;
  }

  /**
   * Returns the first of the checkpoints sent by peers that is validly certified by a trusted
   * validator set, or empty if none is. Calls {@code onRefusal} with the reason for each checkpoint
   * that it rejects.
   */
  Optional<Checkpoint> choose(
      List<CheckpointExchange.Offer> offers, Instant now, Consumer<String> onRefusal)
      throws IOException {
    Epoch current = registry.read().table().epoch();
    for (CheckpointExchange.Offer offer : offers) {
      BundleHeader header = offer.header();
      Optional<String> rejection = rejectionReason(offer, offers, current, now);
      if (rejection.isEmpty()) {
        StakeTable next =
            offer.next().isPresent() ? offer.next().get().table() : registry.table(header.epoch());
        return Optional.of(new Checkpoint(header, next));
      }
      onRefusal.accept("bundle " + header.sequence() + " was refused: " + rejection.get());
    }
    return Optional.empty();
  }

  private Optional<String> rejectionReason(
      CheckpointExchange.Offer offer,
      List<CheckpointExchange.Offer> offers,
      Epoch current,
      Instant now)
      throws IOException {
    Epoch epoch = offer.certificate().attestation().epoch();
    if (offer.header().sequence() > offer.header().firstIndex()) {
      // Every bundle has at least one entry, so its number cannot exceed its first entry's index.
      // Signing a number above even its last entry's index is slashable ([EPOCH-7]).
      return Optional.of("its sequence number exceeds its first entry's index");
    }
    if (epoch.compareTo(current) > 0) {
      return Optional.of("its epoch " + epoch + " is not finalized on this chain");
    }
    if (!epoch.equals(current) && !isCorroborated(offer.header(), offers)) {
      return Optional.of(
          "its epoch "
              + epoch
              + " has ended, and the peers that sent this checkpoint hold too little stake");
    }
    if (registry.trustedUntil(epoch).filter(now::isBefore).isEmpty()) {
      return Optional.of("the validator set of epoch " + epoch + " has expired");
    }
    return exchange.verify(offer, registry.table(epoch))
        ? Optional.empty()
        : Optional.of("its certificate is invalid");
  }

  /**
   * Returns whether the remote peers that sent this header hold enough stake to include a correct
   * node. Returns false if their own validator set is no longer trusted. A checkpoint of a past
   * epoch needs this confirmation: that epoch's validators may have withdrawn their bonds while
   * still trusted, and could then certify real entries under a false bundle number without being
   * slashed.
   */
  private boolean isCorroborated(BundleHeader header, List<CheckpointExchange.Offer> offers) {
    StakeTable remote = topology.remoteTable();
    StakeTally tally = new StakeTally(remote);
    offers.stream()
        .filter(offer -> offer.header().equals(header))
        .forEach(offer -> remote.indexOf(offer.peer()).ifPresent(tally::add));
    return topology.remotes().isBelieved(remote.epoch())
        && new Quorum(remote).isFact(tally.stake());
  }
}
