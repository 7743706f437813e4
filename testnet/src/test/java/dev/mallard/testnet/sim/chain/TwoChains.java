package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.sim.plan.SimSignatures;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.apache.tuweni.bytes.Bytes;

/**
 * A fixture of two chains with four validators each, which can sign deliveries on the validators'
 * behalf. Each bundle is one entry, so bundle numbers equal entry indices.
 */
final class TwoChains {
  static final int VALIDATORS = 4;
  static final int QUORUM = 3;
  static final long BLOCK_MILLIS = 1000;
  static final BridgeAddress INBOX = BridgeAddress.fromHex("0x" + "1b".repeat(20));
  private static final Hash32 HEADER = Hash32.fromHex("0x" + "ab".repeat(32));

  final SimSignatures scheme = new SimSignatures();
  final Timeline time = new Timeline();
  final RecordingChainObserver leftEvents = new RecordingChainObserver();
  final RecordingChainObserver rightEvents = new RecordingChainObserver();
  final VirtualContracts left;
  final VirtualContracts right;
  final SupplyInvariant supply;

  TwoChains(ChainProfile profile, long seed) {
    this(profile, seed, new CachingAccumulator());
  }

  private TwoChains(ChainProfile profile, long seed, CachingAccumulator shared) {
    this(profile, seed, contracts(2, 1, shared), contracts(1, 2, shared));
  }

  TwoChains(ChainProfile profile, long seed, ContractLogic leftLogic, ContractLogic rightLogic) {
    Random random = new Random(seed);
    left =
        new VirtualChain(new RsmId(1), time, profile, random)
            .connect(table(2), leftLogic, leftEvents);
    right =
        new VirtualChain(new RsmId(2), time, profile, random)
            .connect(table(1), rightLogic, rightEvents);
    supply = new SupplyInvariant(left, right);
    left.chain().start();
    right.chain().start();
  }

  static ContractLogic contracts(long source, long destination) {
    return contracts(source, destination, new CachingAccumulator());
  }

  private static ContractLogic contracts(long source, long destination, CachingAccumulator shared) {
    return ContractLogic.of(
        new CertificateVerifier(
            StakeTables.only(table(source)),
            new AttestationDigest(new RsmId(destination), INBOX),
            new SimSignatures(),
            shared),
        shared);
  }

  static InboxRules rules(long source, long destination) {
    return contracts(source, destination).rules();
  }

  static StakeTable table(long rsm) {
    SimSignatures scheme = new SimSignatures();
    List<Validator> validators = new ArrayList<>();
    for (int i = 0; i < VALIDATORS; i++) {
      BridgeAddress key = scheme.addressOf(SimSignatures.privateKey(rsm, i));
      validators.add(new Validator(i, key, Stake.of(1)));
    }
    FaultModel faults = FaultModel.bft(Stake.of(VALIDATORS));
    return new StakeTable(new RsmId(rsm), Epoch.FIRST, validators, faults);
  }

  void advanceBlocks(int count) {
    long until = time.now() + count * BLOCK_MILLIS;
    while (time.advance(until)) {
      supply
          .violation()
          .ifPresent(violation -> {
            throw new IllegalStateException(violation);
          });
    }
  }

  /**
   * Returns a delivery of the source's entries {@code first} to {@code last}, certified by its
   * first {@code signers} validators.
   */
  Delivery delivery(VirtualContracts source, long first, long last, int signers) {
    return delivery(source, first, last, last, Epoch.FIRST, signers);
  }

  Delivery delivery(
      VirtualContracts source, long first, long last, long sequence, Epoch epoch, int signers) {
    List<OutboxEntry> entries = new ArrayList<>();
    for (long index = first; index <= last; index++) {
      entries.add(source.outbox().entry(index));
    }
    Attestation attestation =
        new Attestation(
            source.outgoing(), epoch, sequence, last, source.outbox().accAt(last), HEADER);
    return certified(entries, attestation, signers);
  }

  Delivery certified(List<OutboxEntry> entries, Attestation attestation, int signers) {
    RsmId source = attestation.stream().source();
    Hash32 digest =
        new AttestationDigest(attestation.stream().destination(), INBOX).of(attestation);
    BitSet bits = new BitSet();
    bits.set(0, signers);
    Bytes[] signatures = new Bytes[signers];
    for (int i = 0; i < signers; i++) {
      Signature signature = scheme.sign(digest, SimSignatures.privateKey(source.value(), i));
      signatures[i] = signature.compact();
    }
    long before = entries.getFirst().index() - 1;
    return new Delivery(
        attestation.stream(),
        before,
        (source.equals(left.chain().id()) ? left : right).outbox().accAt(before),
        entries,
        attestation.epoch(),
        attestation.sequence(),
        attestation.header(),
        Bytes.wrap(bits.toByteArray()),
        Bytes.concatenate(signatures));
  }
}
