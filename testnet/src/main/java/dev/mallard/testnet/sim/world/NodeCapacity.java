package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.time.FairQueue;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The queues in which messages wait for their sender and receiver during a {@link Fault.Overload}.
 */
final class NodeCapacity {
  private final List<FairQueue> outgoing;
  private final List<FairQueue> incoming;
  private final List<Fault.Overload> limits = new ArrayList<>();

  NodeCapacity(Timeline time, int nodes) {
    this.outgoing = Stream.generate(() -> new FairQueue(time)).limit(nodes).toList();
    this.incoming = Stream.generate(() -> new FairQueue(time)).limit(nodes).toList();
  }

  /** Starts a limit. Where limits overlap, the newest applies. */
  void limit(Fault.Overload load) {
    limits.add(load);
  }

  void lift(Fault.Overload load) {
    limits.remove(load);
    if (limits.isEmpty()) {
      outgoing.forEach(FairQueue::flush);
      incoming.forEach(FairQueue::flush);
    }
  }

  /** Runs {@code done} once both nodes have spent their time on the message. */
  void carry(int from, int to, PeerMessage message, Runnable done) {
    if (limits.isEmpty()) {
      done.run();
      return;
    }
    Fault.Overload load = limits.getLast();
    long sendMicros = 1_000_000L * MessageSize.bytes(message) / load.bytesPerSecond();
    long receiveMicros = sendMicros + (long) signatures(message) * load.signatureMicros();
    outgoing.get(from).add(to, sendMicros, () -> incoming.get(to).add(from, receiveMicros, done));
  }

  private static int signatures(PeerMessage message) {
    return switch (message) {
      case PeerMessage.BundleMessage bundle -> bundle.bundle().proof().signers().cardinality();
      case PeerMessage.CertificateMessage(var certificate) -> certificate.signers().cardinality();
      case PeerMessage.QuackMessage quack -> quack.proof().acks().size();
      default -> 1;
    };
  }
}
