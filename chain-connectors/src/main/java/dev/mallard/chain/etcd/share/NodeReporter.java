package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.spi.IncomingStream;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tells a promotion which bundles this node holds. For a while after each probe, it writes a report
 * to etcd in every round; {@link NodeReports} reads them. Not thread-safe.
 */
final class NodeReporter {
  private static final Duration REPORTING_TIME = QuietCheck.TIMEOUT.plus(QuietCheck.GRACE);

  private final Sharing copy;
  private final BridgeAddress node;
  private long probeRevision;
  private long probeNanos;

  NodeReporter(Sharing copy, BridgeAddress node) {
    this.copy = copy;
    this.node = node;
  }

  void round(Function<RsmId, Optional<IncomingStream>> streams) throws IOException {
    EtcdClient.Reading probe = copy.etcd().read(copy.probeKey());
    if (probe.revisionOf(copy.probeKey()) != probeRevision) {
      probeRevision = probe.revisionOf(copy.probeKey());
      probeNanos = System.nanoTime();
    }
    boolean isAsked =
        probeRevision != 0 && System.nanoTime() - probeNanos < REPORTING_TIME.toNanos();
    Optional<IncomingStream> stream = isAsked ? streams.apply(copy.other()) : Optional.empty();
    if (stream.isPresent()) {
      SharingProto.NodeReport.Builder report =
          SharingProto.NodeReport.newBuilder()
              .setRevision(probe.revision())
              .setHeld(stream.get().held())
              .setAnnounced(stream.get().announced())
              .setIsSourceConnected(stream.get().isSourceConnected());
      copy.etcd().commit(new Transaction().put(NodeReports.key(copy, node), Protos.bytes(report)));
    }
  }
}
