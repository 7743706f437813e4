package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.StreamSender;
import dev.mallard.c3b.schedule.Schedule;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.certify.CertificateVerifier;
import dev.mallard.certify.SignerRecovery;
import dev.mallard.deliver.DeliveryPlan;
import dev.mallard.deliver.DeliveryTurns;
import dev.mallard.replica.ReplicaValues;
import dev.mallard.replica.StateMachines;
import dev.mallard.replica.Topology;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** State machines made with wrong tables and schedules. */
final class MachineMutants {
  private MachineMutants() {}

  /** With other tables of the local and of the remote side. */
  private static ReplicaValues with(
      ReplicaValues values, UnaryOperator<StakeTable> local, UnaryOperator<StakeTable> remote) {
    Topology sound = values.topology();
    Topology wrong =
        new Topology(
            new EpochTables(local.apply(sound.localTable())),
            new EpochTables(remote.apply(sound.remoteTable())),
            sound.key());
    return Altered.of(values, "topology", wrong);
  }

  /** The sender judges acks by another table. */
  static Mutant sender(UnaryOperator<StakeTable> wrong) {
    return Replacing.sender((values, quacked) -> {
      StakeTable judged = wrong.apply(values.topology().remoteTable());
      return newSender(values, judged, sound(values), quacked);
    });
  }

  /** The sender follows another schedule. */
  static Mutant schedule(UnaryOperator<Schedule> wrong) {
    return Replacing.sender((values, quacked) ->
        newSender(values, values.topology().remoteTable(), wrong.apply(sound(values)), quacked));
  }

  private static Schedule sound(ReplicaValues values) {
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
        quacked);
  }

  /** The receiver trusts announcements by another table of the source. */
  static Mutant receiver(UnaryOperator<StakeTable> wrong) {
    return Replacing.receiver(
        (values, held) -> Replacing.SOUND.receiver(with(values, same -> same, wrong), held));
  }

  /** The certifier counts by another table. */
  static Mutant certifier(UnaryOperator<StakeTable> wrong) {
    return Replacing.certifier(values -> with(values, wrong, same -> same));
  }

  /** The verifier of what arrives counts by another table. */
  static Mutant verifier(UnaryOperator<StakeTable> wrong) {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public CertificateVerifier verifier(ReplicaValues values, SignerRecovery scheme) {
            return StateMachines.super.verifier(with(values, same -> same, wrong), scheme);
          }
        });
  }

  /** Everybody thinks that it is the only one who submits. */
  static Mutant everybodySubmits() {
    return Replacing.turns(values -> {
      StakeTable alone = Models.alone(values.topology().localTable(), values.topology().self());
      return new DeliveryTurns(StakeTables.only(alone), 8, 1);
    });
  }

  /** After a restart nobody asks what was sent before. */
  static Mutant sentForgotten() {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public DeliveryPlan plan(ReplicaValues values, long held, long highest) {
            return StateMachines.super.plan(values, 0, 0);
          }
        });
  }

  /** The receiver with the highest index never gets a first crossing. */
  static Schedule skippingLastReceiver(Schedule sound) {
    return new Schedule() {
      @Override
      public SendPair firstPair(long sequence) {
        SendPair pair = sound.firstPair(sequence);
        return pair.receiver() == 0 ? pair : new SendPair(pair.sender(), pair.receiver() - 1);
      }

      @Override
      public List<SendPair> pairs(long sequence) {
        return sound.pairs(sequence);
      }
    };
  }

  /** The walk over pairs stops short of its end. */
  static Schedule withoutLastPair(Schedule sound) {
    return pairs(sound, pairs -> pairs.subList(0, Math.max(1, pairs.size() - 1)));
  }

  /** A pair after one that used up both its ends, as all do where stakes are equal, is lost. */
  static Schedule equalStakesLost(Schedule sound) {
    return pairs(
        sound,
        pairs ->
            IntStream.range(0, pairs.size())
                .filter(i ->
                    i == 0
                        || pairs.get(i).sender() == pairs.get(i - 1).sender()
                        || pairs.get(i).receiver() == pairs.get(i - 1).receiver())
                .mapToObj(pairs::get)
                .toList());
  }

  /** The first pair resends for ever. */
  static Schedule firstPairOnly(Schedule sound) {
    return pairs(sound, pairs -> pairs.subList(0, 1));
  }

  static Schedule pairs(Schedule sound, UnaryOperator<List<SendPair>> wrong) {
    return new Schedule() {
      @Override
      public SendPair firstPair(long sequence) {
        return sound.firstPair(sequence);
      }

      @Override
      public List<SendPair> pairs(long sequence) {
        return wrong.apply(sound.pairs(sequence));
      }
    };
  }
}
