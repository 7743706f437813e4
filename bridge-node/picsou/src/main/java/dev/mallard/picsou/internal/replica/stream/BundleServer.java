package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.limit.LogThrottle;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves stored bundles to peers that lack them ([GC-2]). Runs on workers. */
public final class BundleServer {
  private static final Logger LOG = LoggerFactory.getLogger(BundleServer.class);

  private final StreamId stream;
  private final StreamLoop loop;
  private final PeerTransport peers;
  private final BundleReader reader;
  private final LogThrottle<StreamId> readErrorLog = new LogThrottle<>();

  /** The storage from which bundles are served. */
  @FunctionalInterface
  public interface BundleReader {
    /** Returns a bundle, or empty if it is not stored. */
    Optional<CertifiedBundle> read(StreamId stream, long sequence) throws StoreException;
  }

  public BundleServer(StreamId stream, StreamLoop loop, PeerTransport peers, BundleReader reader) {
    this.stream = stream;
    this.loop = loop;
    this.peers = peers;
    this.reader = reader;
  }

  /**
   * Sends the requested bundles that are stored, and stops early if the peer's send queue is full.
   */
  public void serve(Effect.ServeBundles serve) {
    try {
      for (long sequence = serve.from(); sequence < serve.from() + serve.count(); sequence++) {
        Optional<CertifiedBundle> bundle = reader.read(stream, sequence);
        if (bundle.isPresent() && !peers.send(serve.peer(), Broadcasts.message(bundle.get()))) {
          return;
        }
      }
    } catch (StoreException e) {
      if (readErrorLog.recordEvent(stream, loop.nowMillis()) > 0) {
        LOG.error(
            "stream {}: cannot read the bundles that peer {} requested from the store; it will ask"
                + " other peers. Check the disk: {}",
            stream,
            peers.name(serve.peer()),
            e.getMessage());
      }
    }
  }
}
