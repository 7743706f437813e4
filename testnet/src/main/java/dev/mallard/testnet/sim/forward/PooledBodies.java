package dev.mallard.testnet.sim.forward;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;

/**
 * Gives a simulated replica bundle bodies in pooled buffers, as a real socket does. The rest of the
 * simulator gets copies, which stay valid. A replica that sends or stores a body after releasing
 * its buffer therefore halts, which reveals the bug.
 */
public final class PooledBodies {
  private PooledBodies() {}

  /** Returns a message as its receiver would decode it, with a body that the receiver owns. */
  public static PeerMessage received(PeerMessage message) {
    return withBody(message, body -> PooledBytes.write(body.size(), body::appendTo));
  }

  private static PeerTransport copying(PeerTransport peers) {
    return new ForwardingTransport(
        peers, (to, message) -> peers.send(to, withBody(message, Bytes::copy)));
  }

  /** Returns ports whose transport and journal copy the bodies that they are given. */
  public static ReplicaPorts copying(ReplicaPorts ports) {
    return new ReplicaPorts(
        ports.loops(),
        ports.workers(),
        ports.signing(),
        copying(ports.peers()),
        copying(ports.journal()),
        ports.observer(),
        ports.delivery(),
        ports.key(),
        ports.scheme(),
        ports.wakeReader(),
        ports.memory());
  }

  private static Journal copying(Journal journal) {
    return new ForwardingJournal(journal) {
      @Override
      public CompletableFuture<Void> commit(List<StoreWrite> writes) {
        // A real journal may read a body until its commit is durable, so read it then too.
        return super.commit(writes.stream().map(PooledBodies::copy).toList())
            .thenRun(() -> writes.forEach(PooledBodies::copy));
      }
    };
  }

  private static StoreWrite copy(StoreWrite write) {
    return switch (write) {
      case StoreWrite.Outbound(var header, var body) -> new StoreWrite.Outbound(header, copy(body));
      case StoreWrite.Inbound(CertifiedBundle(var header, var body, var proof)) ->
          new StoreWrite.Inbound(new CertifiedBundle(header, copy(body), proof));
      default -> write;
    };
  }

  private static EncodedEntries copy(EncodedEntries body) {
    return new EncodedEntries(body.encoded().copy());
  }

  private static PeerMessage withBody(PeerMessage message, UnaryOperator<Bytes> replacement) {
    if (!(message instanceof PeerMessage.BundleMessage(var bundle, long top, long quacked))) {
      return message;
    }
    EncodedEntries body = new EncodedEntries(replacement.apply(bundle.body().encoded()));
    return new PeerMessage.BundleMessage(
        new OfferedBundle(bundle.header(), body, bundle.proof()), top, quacked);
  }
}
