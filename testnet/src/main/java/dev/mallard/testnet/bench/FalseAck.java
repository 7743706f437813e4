package dev.mallard.testnet.bench;

import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.certify.AckDigest;
import dev.mallard.certify.BridgeSigner;
import dev.mallard.net.PeerTransport;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import dev.mallard.wire.PeerMessage;

/** What a replica of the destination says it holds, whatever it holds. */
enum FalseAck {
  /** Nothing at all: what is there is to be sent again. */
  NOTHING,
  /** More than there is: the source is to forget what others miss. */
  TOO_MUCH,
  /** Less: the source is to wait, and to send again. */
  TOO_LITTLE;

  private static final int BATCHES = 100;

  private long instead(long held) {
    return switch (this) {
      case NOTHING -> 0;
      case TOO_MUCH -> held + BATCHES;
      case TOO_LITTLE -> Math.max(0, held - BATCHES);
    };
  }

  /** What a Byzantine replica sends over its connections, signed with its own key. */
  PeerTransport told(PeerTransport honest, BridgeSigner signer) {
    AckDigest digest = new AckDigest(Clusters.STREAM.source());
    return new ForwardingTransport(
        honest,
        (to, message) -> {
          if (!(message instanceof PeerMessage.AckMessage told)) {
            return honest.send(to, message);
          }
          SignedAck ack = told.ack();
          long held = instead(ack.cumulative());
          Signature signature = signer.sign(digest.text(ack.stream(), ack.epoch(), held));
          SignedAck said = new SignedAck(ack.stream(), ack.epoch(), held, signature);
          return honest.send(to, new PeerMessage.AckMessage(said, told.phi(), told.crossing()));
        });
  }
}
