package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.StreamReceiver;
import dev.mallard.c3b.StreamSender;
import dev.mallard.certify.CertificateVerifier;
import dev.mallard.certify.Certifier;
import dev.mallard.certify.Routing;
import dev.mallard.deliver.DeliveryTurns;
import dev.mallard.keys.SignerRecovery;
import dev.mallard.replica.stream.ReplicaValues;
import dev.mallard.replica.stream.StateMachines;
import dev.mallard.replica.stream.Topology;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Mutants whose state machines use the validator set of the wrong epoch. */
final class TableMutants {
  private TableMutants() {}

  /**
   * Returns a mutant that accepts a former validator set's certificates even for bundles that come
   * after the end of its epoch.
   */
  static Mutant endlessEpochs() {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public StreamReceiver receiver(ReplicaValues values, RecoveredDestination held) {
            return newReceiver(values, ignoringEpochEnds(values.topology().remotes()), held);
          }

          @Override
          public CertificateVerifier verifier(ReplicaValues values, SignerRecovery scheme) {
            return new CertificateVerifier(
                ignoringEpochEnds(values.topology().remotes()),
                incomingDigest(values),
                scheme,
                accumulator());
          }
        });
  }

  /**
   * Returns a mutant that certifies every bundle with the newest validator set, whatever the
   * bundle's epoch.
   */
  static Mutant certifierOfNewestEpoch() {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public Certifier certifier(ReplicaValues values, long quacked, Routing routing) {
            Topology topology = values.topology();
            return new Certifier(
                newestForEveryEpoch(topology.locals()),
                topology.self(),
                values.c3b().windowBundles(),
                quacked,
                routing);
          }
        });
  }

  /**
   * Returns a mutant that always uses the first epoch's validator set to add up the stake behind
   * acks.
   */
  static Mutant acksOfFirstEpoch() {
    return sender(same -> same, TableMutants::firstAsNewest);
  }

  /** Returns a mutant that sends every bundle by the first epoch's schedule. */
  static Mutant scheduleOfFirstEpoch() {
    return sender(locals -> StakeTables.only(locals.known().getFirst()), same -> same);
  }

  /**
   * Returns a mutant that always uses the first epoch's validator set to add up the stake of the
   * source replicas that announce a quack.
   */
  static Mutant announcementsOfFirstEpoch() {
    return Replacing.receiver(
        (values, held) -> newReceiver(values, firstAsNewest(values.topology().remotes()), held));
  }

  /** Returns a mutant that assigns delivery turns by the first epoch's validator set. */
  static Mutant turnsOfFirstEpoch() {
    return Replacing.turns(values ->
        new DeliveryTurns(
            firstAsNewest(values.topology().locals()),
            values.c3b().quantum(),
            values.delivery().turnBundles()));
  }

  /**
   * Returns a mutant that sends bundles of former epochs by the newest validator set's schedule.
   */
  static Mutant scheduleOfNewestEpoch() {
    return sender(TableMutants::newestOnly, same -> same);
  }

  private static Mutant sender(
      UnaryOperator<StakeTables> local, UnaryOperator<StakeTables> remote) {
    return Replacing.sender((values, quacked) -> {
      Topology topology = values.topology();
      StakeTables sources = local.apply(topology.locals());
      StakeTables destinations = remote.apply(topology.remotes());
      return new StreamSender(
          values.outgoing(), values.c3b(), topology.self(), sources, destinations, quacked);
    });
  }

  private static StreamReceiver newReceiver(
      ReplicaValues values, StakeTables sources, RecoveredDestination held) {
    return new StreamReceiver(
        values.incoming(),
        values.c3b(),
        values.topology().self(),
        sources,
        values.topology().locals(),
        held.executedSequence(),
        held.executedCount(),
        held.held());
  }

  /**
   * Forwards to a history of validator sets. Subclasses override a lookup to return a wrong set.
   */
  private static class ForwardingTables implements StakeTables {
    private final StakeTables delegate;

    ForwardingTables(StakeTables original) {
      this.delegate = original;
    }

    @Override
    public Optional<StakeTable> of(Epoch epoch) {
      return delegate.of(epoch);
    }

    @Override
    public Optional<StakeTable> of(Epoch epoch, long bundle) {
      return delegate.of(epoch, bundle);
    }

    @Override
    public boolean isBelieved(Epoch epoch) {
      return delegate.isBelieved(epoch);
    }

    @Override
    public Optional<StakeTable> signers(Epoch epoch, long bundle) {
      return delegate.signers(epoch, bundle);
    }

    @Override
    public StakeTable newest() {
      return delegate.newest();
    }

    @Override
    public List<StakeTable> known() {
      return delegate.known();
    }
  }

  private static StakeTables ignoringEpochEnds(StakeTables original) {
    return new ForwardingTables(original) {
      @Override
      public Optional<StakeTable> of(Epoch epoch, long bundle) {
        return of(epoch);
      }

      @Override
      public Optional<StakeTable> signers(Epoch epoch, long bundle) {
        return of(epoch);
      }
    };
  }

  /** Returns a view that reports the oldest known validator set as the newest. */
  private static StakeTables firstAsNewest(StakeTables original) {
    return new ForwardingTables(original) {
      @Override
      public StakeTable newest() {
        return known().getFirst();
      }
    };
  }

  /** Returns a view that reports the newest validator set for every epoch. */
  private static StakeTables newestForEveryEpoch(StakeTables original) {
    return new ForwardingTables(original) {
      @Override
      public Optional<StakeTable> of(Epoch epoch) {
        return Optional.of(newest());
      }
    };
  }

  /** Returns a view whose lookup by epoch finds only the newest validator set. */
  private static StakeTables newestOnly(StakeTables original) {
    return new ForwardingTables(original) {
      @Override
      public Optional<StakeTable> of(Epoch epoch) {
        return Optional.of(newest()).filter(table -> table.epoch().equals(epoch));
      }
    };
  }
}
