package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.certify.AttestationDigest;
import dev.mallard.certify.Attestations;
import dev.mallard.certify.BundleVerdict;
import dev.mallard.certify.CertificateVerifier;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.keys.SignerRecovery;
import dev.mallard.replica.port.ReplicaPorts;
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
import dev.mallard.wire.PeerMessage;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Mutants that trust the validator set of the wrong epoch. */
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

  private record Signed(Hash32 digest, Signature signature) {}
}
