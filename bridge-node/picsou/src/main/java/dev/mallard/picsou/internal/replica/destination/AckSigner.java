package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.wire.PeerMessage.AckMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;

/**
 * Signs acks ([ACK-1]), and reuses the last signature while the bundle number and epoch stay the
 * same. Thread-safe.
 */
final class AckSigner {
  private final StreamId stream;
  private final StakeTables destinations;
  private final BridgeSigner key;
  private final AckDigest digest;
  private volatile SignedAck last;

  AckSigner(StreamId stream, StakeTables destinations, AckDigest digest, BridgeSigner key) {
    this.stream = stream;
    this.destinations = destinations;
    this.key = key;
    this.digest = digest;
    this.last = sign(0);
  }

  AckMessage ack(long cumulative, PhiList phi, LastCrossing crossing) {
    SignedAck signed = last;
    if (signed.cumulative() != cumulative || !signed.epoch().equals(epoch())) {
      signed = sign(cumulative);
      last = signed;
    }
    return new AckMessage(signed, phi, crossing);
  }

  private Epoch epoch() {
    return destinations.newest().epoch();
  }

  private SignedAck sign(long cumulative) {
    Epoch epoch = epoch();
    return new SignedAck(
        stream, epoch, cumulative, key.sign(digest.text(stream, epoch, cumulative)));
  }
}
