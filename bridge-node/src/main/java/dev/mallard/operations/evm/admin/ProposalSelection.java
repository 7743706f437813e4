package dev.mallard.operations.evm.admin;

import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.contracts.Council;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.price.BlockTimes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Selects a bounded number of a council's proposals to read. Each proposal costs an RPC request,
 * and one validator can flood the council with any number of them. If there are too many, the
 * approval events show which proposals each validator has approved, and each validator gets an
 * equal share of the reads.
 */
final class ProposalSelection {
  /** Up to this many unexpired proposals, all are read. */
  static final int PROPOSALS_MAX = 1_000;

  /** The most proposals that are read for one validator when there are too many to read all. */
  private static final int PER_VALIDATOR_MAX = 32;

  private final DeployedChain chain;

  private final CouncilReader council;
  private final BigInteger now;

  /** Creates a selection at a time of the chain, in epoch seconds. */
  ProposalSelection(DeployedChain chain, CouncilReader council, BigInteger now) {
    this.chain = chain;
    this.council = council;
    this.now = now;
  }

  boolean isFlooded() throws IOException {
    return isFlooded(chain.read(council.count()));
  }

  private boolean isFlooded(long count) throws IOException {
    return count > PROPOSALS_MAX && !isExpired(count - PROPOSALS_MAX);
  }

  /**
   * Returns the ids to read, newest first. Proposals expire in the order of their ids, so the
   * caller stops at the first expired one.
   *
   * @param voter a bridge key whose approved proposals are all included, so that the caller does
   *     not approve a second proposal with that key unawares
   * @throws IOException also if that key has too many approvals
   */
  List<Long> ids(Optional<BridgeAddress> voter) throws IOException {
    long count = chain.read(council.count());
    return isFlooded(count)
        ? backed(oldestUnexpired(count - PROPOSALS_MAX), voter)
        : LongStream.rangeClosed(Math.max(1, count - PROPOSALS_MAX + 1), count)
            .boxed()
            .toList()
            .reversed();
  }

  /**
   * Returns the ids of the newest proposals that each validator has approved, and of the newest
   * proposals that enough stake has approved to start their timelock.
   */
  private List<Long> backed(long oldest, Optional<BridgeAddress> voter) throws IOException {
    Map<BridgeAddress, NewestIds> approvals = new HashMap<>();
    var validators = chain.validators();
    for (var validator : validators) {
      approvals.put(
          validator.key(),
          new NewestIds(Math.clamp(PROPOSALS_MAX / validators.size(), 1, PER_VALIDATOR_MAX)));
    }
    NewestIds own = new NewestIds(PROPOSALS_MAX);
    voter.ifPresent(key -> approvals.put(key, own));
    NewestIds withQuorum = new NewestIds(PROPOSALS_MAX);

    PinnedChain newest = PinnedChain.newest(chain.file(), chain.chain(), chain.version());
    BigInteger proposedAt =
        closesAt(oldest)
            .subtract(chain.read(council.delaySeconds()))
            .subtract(chain.read(council.openSeconds()));
    chain
        .events(council.contract(), Council.AGREED_EVENT)
        .since(new BlockTimes(newest).lastBlockBefore(ChainTime.instant(proposedAt)) + 1)
        .forEach(
            newest.block(),
            log -> {
              CouncilReader.Vote vote = CouncilReader.AGREED.decode(log);
              long id = vote.id();
              if (id >= oldest) {
                withQuorum.set(id, vote.readyAt().signum() > 0);
                // Any account can approve, but only a validator has weight.
                Optional.ofNullable(approvals.get(vote.key()))
                    .ifPresent(backed -> backed.set(id, vote.agrees()));
              }
            });
    if (own.hasDropped) {
      throw new IOException(
          ("this key approves over " + PROPOSALS_MAX + " unexpired council proposals:")
              + " vote with `mallard council approve` until they expire");
    }
    NavigableSet<Long> ids = new TreeSet<>(withQuorum.ids);
    approvals.values().forEach(backed -> ids.addAll(backed.ids));
    return List.copyOf(ids.descendingSet());
  }

  private long oldestUnexpired(long unexpired) throws IOException {
    long expired = 0;
    long oldest = unexpired;
    while (oldest - expired > 1) {
      long middle = expired + (oldest - expired) / 2;
      if (isExpired(middle)) {
        expired = middle;
      } else {
        oldest = middle;
      }
    }
    return oldest;
  }

  private boolean isExpired(long id) throws IOException {
    return closesAt(id).compareTo(now) < 0;
  }

  private BigInteger closesAt(long id) throws IOException {
    return chain.read(council.proposal(id)).closesAt();
  }

  /** A set that drops its lowest id when it is full. */
  private static final class NewestIds {
    private final NavigableSet<Long> ids = new TreeSet<>();
    private final int capacity;
    private boolean hasDropped;

    NewestIds(int capacity) {
      this.capacity = capacity;
    }

    void set(long id, boolean isMember) {
      if (!isMember) {
        ids.remove(id);
      } else if (ids.add(id) && ids.size() > capacity) {
        ids.pollFirst();
        hasDropped = true;
      }
    }
  }
}
