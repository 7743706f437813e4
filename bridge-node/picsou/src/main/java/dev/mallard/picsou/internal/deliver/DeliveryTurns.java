package dev.mallard.picsou.internal.deliver;

import dev.mallard.picsou.internal.c3b.schedule.SlotRing;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.Validator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Computes which destination replica submits a bundle ([DLV-2]).
 *
 * <p>For a given validator set, the submitter depends only on the first undelivered bundle and on
 * how often the current turn has timed out, so all replicas compute the same order without
 * communicating. A turn spans a run of bundles, so that one replica can have several consecutive
 * transactions pending. Replicas get turns in proportion to their stake. After a timeout, the next
 * distinct replica in the {@link SlotRing} takes over the rest of the turn.
 */
public final class DeliveryTurns {
  private final StakeTables destinations;
  private final int quantum;
  private final int bundlesPerTurn;
  private StakeTable destination;
  private SlotRing ring;

  /**
   * Creates the turn order of the destination's newest validator set.
   *
   * @param quantum the number of turns after which the order repeats ([SCHED-1])
   * @param bundlesPerTurn the number of bundles in a turn
   */
  public DeliveryTurns(StakeTables destinations, int quantum, int bundlesPerTurn) {
    this.destinations = destinations;
    this.quantum = quantum;
    this.bundlesPerTurn = bundlesPerTurn;
    this.destination = destinations.newest();
    this.ring = new SlotRing(destination, quantum);
  }

  /**
   * Rebuilds the turn order from the destination's newest validator set, and returns whether the
   * validators have changed.
   */
  boolean refresh() {
    List<Validator> before = destination.validators();
    destination = destinations.newest();
    ring = new SlotRing(destination, quantum);
    return !destination.validators().equals(before);
  }

  /**
   * Returns the zero-based number of the turn (the run of {@code bundlesPerTurn} bundles) that
   * contains a bundle.
   */
  long turnOf(long sequence) {
    return (sequence - 1) / bundlesPerTurn;
  }

  /**
   * Returns how many times the bundle's turn must pass to the next replica before the given account
   * is its submitter, or empty if the account is not a validator with stake.
   */
  OptionalLong takeovers(long sequence, BridgeAddress submitter) {
    int[] replicas = ring.replicasFrom(slotOf(sequence));
    return IntStream.range(0, replicas.length)
        .filter(count -> destination.replica(replicas[count]).key().equals(submitter))
        .asLongStream()
        .findFirst();
  }

  /**
   * Returns the replicas in the order in which they take over the bundle's turn, starting with
   * {@code first}. The list is empty if that replica is not a validator with stake.
   */
  List<ReplicaId> orderFrom(long sequence, ReplicaId first) {
    List<ReplicaId> order =
        Arrays.stream(ring.replicasFrom(slotOf(sequence)))
            .mapToObj(destination::replica)
            .collect(Collectors.toCollection(ArrayList::new));
    int start = order.indexOf(first);
    if (start < 0) {
      return List.of();
    }
    Collections.rotate(order, -start);
    return List.copyOf(order);
  }

  private int slotOf(long sequence) {
    return (int) (turnOf(sequence) % ring.size());
  }

  /**
   * Returns the replica that should submit the next delivery to the Inbox.
   *
   * @param sequence the first bundle of that delivery
   * @param takeovers the number of times that the turn has passed to the next replica
   */
  public ReplicaId submitter(long sequence, long takeovers) {
    int slot = slotOf(sequence);
    if (takeovers == 0) {
      return destination.replica(ring.owner(slot));
    }
    int[] replicas = ring.replicasFrom(slot);
    return destination.replica(replicas[(int) (takeovers % replicas.length)]);
  }
}
