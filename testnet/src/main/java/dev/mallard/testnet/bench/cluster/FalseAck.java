package dev.mallard.testnet.bench.cluster;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.forward.ForwardingTransport;

/** The ways in which a Byzantine destination replica falsifies its cumulative acks. */
public enum FalseAck {
  /** Acknowledges nothing, to make the source resend bundles that have arrived. */
  NOTHING,
  /**
   * Acknowledges more bundles than the replica has received, to make the source discard bundles
   * that other replicas lack.
   */
  TOO_MUCH,
  /**
   * Acknowledges fewer bundles than the replica has received, to make the source wait and resend.
   */
  TOO_LITTLE;

  private static final int BATCHES = 100;

  private long falsify(long held) {
    return switch (this) {
      case NOTHING -> 0;
      case TOO_MUCH -> held + BATCHES;
      case TOO_LITTLE -> Math.max(0, held - BATCHES);
    };
  }

  /**
   * Wraps a transport so that it falsifies each outgoing ack and re-signs it with the replica's own
   * key.
   */
  public PeerTransport wrap(PeerTransport honest, BridgeSigner signer) {
    AckDigest digest = new AckDigest(Clusters.STREAM.source());
    return new ForwardingTransport(
        honest,
        (to, message) -> {
          if (!(message instanceof PeerMessage.AckMessage original)) {
            return honest.send(to, message);
          }
          SignedAck ack = original.ack();
          long held = falsify(ack.cumulative());
          Signature signature = signer.sign(digest.text(ack.stream(), ack.epoch(), held));
          SignedAck forged = new SignedAck(ack.stream(), ack.epoch(), held, signature);
          return honest.send(
              to, new PeerMessage.AckMessage(forged, original.phi(), original.crossing()));
        });
  }
}
