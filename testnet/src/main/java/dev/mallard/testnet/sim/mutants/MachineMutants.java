package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.deliver.DeliveryPlan;
import dev.mallard.picsou.internal.deliver.DeliveryTurns;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Mutants that build a replica's protocol state machines, such as its sender and receiver, with
 * wrong validator sets or schedules.
 */
final class MachineMutants {
  private MachineMutants() {}

  /** Returns a copy of {@code values} with altered local and remote validator sets. */
  private static ReplicaValues withTables(
      ReplicaValues values, UnaryOperator<StakeTable> local, UnaryOperator<StakeTable> remote) {
    Topology original = values.topology();
    Topology altered =
        new Topology(
            new EpochTables(local.apply(original.localTable())),
            new EpochTables(remote.apply(original.remoteTable())),
            original.key());
    return Altered.of(values, "topology", altered);
  }

  /**
   * Returns a mutant whose sender uses an altered destination validator set to add up the stake
   * behind acks.
   */
  static Mutant sender(UnaryOperator<StakeTable> mutation) {
    return Replacing.sender((values, quacked) -> {
      StakeTable destination = mutation.apply(values.topology().remoteTable());
      return newSender(values, destination, correctSchedule(values), quacked);
    });
  }

  /** Returns a mutant whose sender follows an altered schedule. */
  static Mutant schedule(UnaryOperator<Schedule> mutation) {
    return Replacing.sender((values, quacked) ->
        newSender(
            values,
            values.topology().remoteTable(),
            mutation.apply(correctSchedule(values)),
            quacked));
  }

  private static Schedule correctSchedule(ReplicaValues values) {
    Topology topology = values.topology();
    return new TransmissionSchedule(
        topology.localTable(), topology.remoteTable(), values.c3b().quantum());
  }

  private static StreamSender newSender(
      ReplicaValues values, StakeTable destination, Schedule schedule, long quacked) {
    return new StreamSender(
        values.outgoing(),
        values.c3b(),
        values.topology().self(),
        values.topology().locals(),
        StakeTables.only(destination),
        (source, same) -> schedule,
        FlowLimits.of(values.c3b()),
        quacked);
  }

  /**
   * Returns a mutant whose receiver uses an altered source validator set to add up the stake of the
   * replicas that announce a quack.
   */
  static Mutant receiver(UnaryOperator<StakeTable> mutation) {
    return Replacing.receiver((values, held) ->
        Replacing.UNMUTATED.receiver(withTables(values, same -> same, mutation), held));
  }

  /**
   * Returns a mutant that uses an altered local validator set to add up the stake behind
   * attestations when it builds certificates.
   */
  static Mutant certifier(UnaryOperator<StakeTable> mutation) {
    return Replacing.certifier(values -> withTables(values, mutation, same -> same));
  }

  /**
   * Returns a mutant that verifies incoming certificates against an altered source validator set.
   */
  static Mutant verifier(UnaryOperator<StakeTable> mutation) {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public CertificateVerifier verifier(ReplicaValues values, SignerRecovery scheme) {
            return StateMachines.super.verifier(withTables(values, same -> same, mutation), scheme);
          }
        });
  }

  /** Returns a mutant in which every replica considers itself the only submitter. */
  static Mutant allReplicasSubmit() {
    return Replacing.turns(values -> {
      StakeTable alone =
          MutatedTables.soleStaker(values.topology().localTable(), values.topology().self());
      return new DeliveryTurns(StakeTables.only(alone), 8, 1);
    });
  }

  /**
   * Returns a mutant that, after a restart, ignores that deliveries may already be pending, and
   * submits them again at once.
   */
  static Mutant forgettingPendingDeliveries() {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public DeliveryPlan plan(ReplicaValues values, long held, long highest) {
            return StateMachines.super.plan(values, 0, 0);
          }
        });
  }

  /**
   * Returns a schedule that moves each first transmission to the receiver with the next lower
   * index, if there is one. The last receiver then gets none.
   */
  static Schedule skippingLastReceiver(Schedule original) {
    return new Schedule() {
      @Override
      public SendPair firstPair(long sequence) {
        SendPair pair = original.firstPair(sequence);
        return pair.receiver() == 0 ? pair : new SendPair(pair.sender(), pair.receiver() - 1);
      }

      @Override
      public List<SendPair> pairs(long sequence) {
        return original.pairs(sequence);
      }
    };
  }

  /**
   * Returns a schedule that omits the last of the sender-receiver pairs that take turns to transmit
   * a bundle, unless it is the only one.
   */
  static Schedule withoutLastPair(Schedule original) {
    return pairs(original, pairs -> pairs.subList(0, Math.max(1, pairs.size() - 1)));
  }

  /**
   * Returns a schedule that omits from a bundle's list of sender-receiver pairs each pair whose
   * sender and receiver both differ from those of the preceding pair. If both chains have the same
   * number of replicas, all with equal stake, only the first pair remains.
   */
  static Schedule withoutPairsAfterEqualStakes(Schedule original) {
    return pairs(
        original,
        pairs ->
            IntStream.range(0, pairs.size())
                .filter(i ->
                    i == 0
                        || pairs.get(i).sender() == pairs.get(i - 1).sender()
                        || pairs.get(i).receiver() == pairs.get(i - 1).receiver())
                .mapToObj(pairs::get)
                .toList());
  }

  /**
   * Returns a schedule in which the sender and receiver of a bundle's first transmission also make
   * every resend.
   */
  static Schedule firstPairOnly(Schedule original) {
    return pairs(original, pairs -> pairs.subList(0, 1));
  }

  static Schedule pairs(Schedule original, UnaryOperator<List<SendPair>> mutation) {
    return new Schedule() {
      @Override
      public SendPair firstPair(long sequence) {
        return original.firstPair(sequence);
      }

      @Override
      public List<SendPair> pairs(long sequence) {
        return mutation.apply(original.pairs(sequence));
      }
    };
  }
}
