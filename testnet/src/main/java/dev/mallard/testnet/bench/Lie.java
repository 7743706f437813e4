package dev.mallard.testnet.bench;

import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.certify.AckDigest;
import dev.mallard.certify.BridgeSigner;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import dev.mallard.wire.PeerMessage;

/** What a replica of the destination says it holds, whatever it holds. */
enum Lie {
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

  /** What a liar sends over its connections, signed with its own key. */
  PeerTransport told(PeerTransport honest, BridgeSigner liar) {
    AckDigest digest = new AckDigest(Clusters.STREAM.source());
    return new PeerTransport() {
      @Override
      public boolean send(ReplicaId to, PeerMessage message) {
        return honest.send(to, message instanceof PeerMessage.AckMessage ack ? lie(ack) : message);
      }

      private PeerMessage lie(PeerMessage.AckMessage message) {
        SignedAck ack = message.ack();
        long held = instead(ack.cumulative());
        SignedAck said =
            new SignedAck(
                ack.stream(),
                ack.epoch(),
                held,
                liar.sign(digest.text(ack.stream(), ack.epoch(), held)));
        return new PeerMessage.AckMessage(said, message.phi(), message.crossing());
      }

      @Override
      public boolean isConnected(ReplicaId peer) {
        return honest.isConnected(peer);
      }

      @Override
      public int wireVersion(ReplicaId peer) {
        return honest.wireVersion(peer);
      }

      @Override
      public void onFault(ReplicaId peer, PeerFault fault) {
        honest.onFault(peer, fault);
      }

      @Override
      public boolean isHeard(ReplicaId peer) {
        return honest.isHeard(peer);
      }
    };
  }
}
