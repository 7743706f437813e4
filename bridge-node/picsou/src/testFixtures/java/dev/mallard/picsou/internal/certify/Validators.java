package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.LocalSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** A test validator set with real keys, in which replica i has the private key i + 1. */
public final class Validators {
  public static final BridgeAddress INBOX =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000ff");

  private final SignatureScheme scheme = SignatureSchemes.fastest();
  private final List<LocalSigner> keys;
  private final StakeTable table;
  private final AttestationDigest digests;

  private Validators(RsmId rsm, RsmId destination, long... stakes) {
    keys = IntStream.range(0, stakes.length).mapToObj(i -> key(i + 1)).toList();
    List<Validator> rows =
        IntStream.range(0, stakes.length)
            .mapToObj(i -> new Validator(i, keys.get(i).address(), Stake.of(stakes[i])))
            .toList();
    long total = IntStream.range(0, stakes.length).mapToLong(i -> stakes[i]).sum();
    table = new StakeTable(rsm, Epoch.FIRST, rows, FaultModel.bft(Stake.of(total)));
    digests = new AttestationDigest(destination, INBOX);
  }

  /** Returns validators of the stream's source with the given stakes. */
  public static Validators ofSource(StreamId stream, long... stakes) {
    return new Validators(stream.source(), stream.destination(), stakes);
  }

  /** Returns validators of the stream's destination with the given stakes. */
  public static Validators ofDestination(StreamId stream, long... stakes) {
    return new Validators(stream.destination(), stream.destination(), stakes);
  }

  /** Returns the bridge key whose private key is the given number. */
  public static LocalSigner key(int number) {
    byte[] secret = new byte[LocalSigner.BYTES];
    secret[30] = (byte) (number >> 8);
    secret[31] = (byte) number;
    return new LocalSigner(SignatureSchemes.fastest(), secret);
  }

  public StakeTable table() {
    return table;
  }

  /** Returns the same validator set for another epoch. */
  public StakeTable inEpoch(Epoch epoch) {
    return new StakeTable(table.rsm(), epoch, table.validators(), table.faultModel());
  }

  /** Returns a history that consists of this validator set only, whose epoch never ends. */
  public StakeTables tables() {
    return StakeTables.only(table);
  }

  /** Returns the replica at the given index of the validator set. */
  public ReplicaId replica(int index) {
    return table.replica(index);
  }

  public SignatureScheme scheme() {
    return scheme;
  }

  public AttestationDigest digests() {
    return digests;
  }

  public LocalSigner keyOf(int replica) {
    return keys.get(replica);
  }

  public SignedAttestation attest(int replica, Attestation attestation) {
    return new SignedAttestation(attestation, keys.get(replica).sign(digests.of(attestation)));
  }

  SignedAttestation attest(int replica, BuiltBundle bundle) {
    return attest(replica, Attestations.of(bundle.header()));
  }

  /** Returns a certificate signed by the given replicas, whether or not they hold enough stake. */
  public Certificate certificate(BuiltBundle bundle, int... signers) {
    BitSet set = new BitSet();
    List<Signature> signatures = new ArrayList<>();
    for (int signer : signers) {
      set.set(signer);
      signatures.add(attest(signer, bundle).signature());
    }
    return new Certificate(Attestations.of(bundle.header()), set, signatures);
  }
}
