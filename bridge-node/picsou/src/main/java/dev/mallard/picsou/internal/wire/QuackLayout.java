package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The wire layout of a quack that one source replica sends to another ([QUACK-3]): stream, epoch,
 * last quacked bundle and the number of acks, then for each ack the signer's bridge key, the
 * highest bundle number acknowledged and the signature. The acks are in ascending order of keys.
 */
final class QuackLayout {
  private static final int FIXED_BYTES = 4 * Long.BYTES + Integer.BYTES;
  private static final int ACK_BYTES = BridgeAddress.ADDRESS_BYTES + Long.BYTES + Signature.BYTES;

  private QuackLayout() {}

  static int bytes(PeerMessage.QuackMessage message) {
    return FIXED_BYTES + message.proof().acks().size() * ACK_BYTES;
  }

  static void write(PeerMessage.QuackMessage message, WireWriter out) {
    QuackCertificate proof = message.proof();
    out.stream(proof.stream()).epoch(message.epoch()).i64(proof.quacked()).i32(proof.acks().size());
    for (Map.Entry<ReplicaId, SignedAck> signed : new TreeMap<>(proof.acks()).entrySet()) {
      out.address(signed.getKey().key());
      out.i64(signed.getValue().cumulative()).bytes(signed.getValue().signature().compact());
    }
  }

  static PeerMessage.QuackMessage read(WireReader in, int signersMax) throws MalformedException {
    StreamId stream = in.stream();
    Epoch epoch = in.epoch();
    long quacked = in.atLeast("quacked", 1);
    int count = in.size("acks of a quack", 1, signersMax);
    TreeMap<ReplicaId, SignedAck> acks = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      ReplicaId signer = new ReplicaId(stream.destination(), in.address());
      if (i > 0 && acks.lastKey().compareTo(signer) >= 0) {
        throw new MalformedException("a quack whose signers are not in order");
      }
      long cumulative = in.atLeast("cumulative acknowledgement", quacked);
      acks.put(
          signer, new SignedAck(stream, epoch, cumulative, AttestationLayout.readSignature(in)));
    }
    return new PeerMessage.QuackMessage(epoch, new QuackCertificate(stream, quacked, acks));
  }
}
