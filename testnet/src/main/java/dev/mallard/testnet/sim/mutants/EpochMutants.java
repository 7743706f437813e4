package dev.mallard.testnet.sim.mutants;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.c3b.StreamReceiver;
import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.BundleVerdict;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.certify.Certifier;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryTurns;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.forward.ForwardingConnector;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.plan.SimSignatures;
import dev.mallard.testnet.sim.world.FormerValidators;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Mutants that trust or use the validator set of the wrong epoch. */
final class EpochMutants {
  private EpochMutants() {}

  /**
   * Returns a mutant whose replicas accept bundles certified by another epoch's validators. It
   * relabels such a bundle with the current epoch, and makes signature recovery attribute the
   * signatures to the current validators.
   */
  static Mutant acceptingOtherEpoch() {
    return new Mutant() {
      private final Map<Signed, BridgeAddress> accepted = new HashMap<>();

      @Override
      public @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
        return message instanceof PeerMessage.BundleMessage bundle
            ? new PeerMessage.BundleMessage(
                inForce(to, bundle.bundle()), bundle.top(), bundle.quacked())
            : message;
      }

      private OfferedBundle inForce(SimReplica to, OfferedBundle offered) {
        StakeTable table = to.values().topology().remoteTable();
        AttestationDigest digests =
            new AttestationDigest(to.values().incoming().destination(), to.values().localInbox());
        CertificateVerifier former =
            new CertificateVerifier(
                StakeTables.only(FormerValidators.of(table).table()),
                digests,
                new SimSignatures(),
                new KeccakAccumulator());
        if (!offered.header().stream().equals(to.values().incoming())
            || !(former.verify(offered) instanceof BundleVerdict.Verified)) {
          return offered;
        }
        BundleHeader header = Altered.of(offered.header(), "epoch", table.epoch());
        Certificate certificate = offered.proof();
        Attestation attestation = Attestations.of(header);
        Hash32 digest = digests.of(attestation);
        BitSet signers = certificate.signers();
        int next = 0;
        for (int i = signers.nextSetBit(0); i >= 0; i = signers.nextSetBit(i + 1)) {
          accepted.put(new Signed(digest, certificate.signatures().get(next++)), table.keyOf(i));
        }
        return new OfferedBundle(
            header,
            offered.body(),
            new Certificate(attestation, signers, certificate.signatures()));
      }

      @Override
      public ReplicaPorts ports(SimReplica replica, ReplicaPorts ports) {
        SignerRecovery original = ports.scheme();
        SignerRecovery trusting =
            (digest, signature) ->
                Optional.ofNullable(accepted.get(new Signed(digest, signature)))
                    .or(() -> original.recover(digest, signature));
        return Altered.of(ports, "scheme", trusting);
      }
    };
  }

  /**
   * Returns a mutant that never adopts a new remote validator set from its own Inbox, because its
   * chain connector always reports the Inbox's epoch as the first.
   */
  static Mutant ignoringInboxEpoch() {
    return Replacing.chain((node, original) -> {
      return new ForwardingConnector(original) {
        @Override
        public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
          return Altered.of(super.inbox(stream, at), "epoch", Epoch.FIRST);
        }
      };
    });
  }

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
    return sender(same -> same, EpochMutants::firstAsNewest);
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
    return sender(EpochMutants::newestOnly, same -> same);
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

  private record Signed(Hash32 digest, Signature signature) {}
}
