package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.host.Instruments;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Replica;
import dev.mallard.testnet.sim.plan.Altered;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import java.util.Optional;

/** Puts a replica on its host, counts its traffic, and gives it the scenario's faults. */
record ReplicaInstruments(Clusters clusters, BenchScenario scenario, Replica replica)
    implements Instruments {

  @Override
  public Optional<Vertx> vertx() {
    return Optional.of(clusters.vertx(replica));
  }

  @Override
  public C3bParameters parameters(C3bParameters defaults) {
    return Altered.of(defaults, "phiBits", scenario.phiBits());
  }

  @Override
  public void onPeerSocket(Channel socket) {
    clusters.onPeerSocket(replica, socket);
  }

  @Override
  public PeerTransport transport(PeerTransport network) {
    return scenario
        .falseAck()
        .filter(
            _ -> clusters.destinations().contains(replica) && scenario.isFaulty(replica.index()))
        .map(falseAck -> falseAck.wrap(network, replica.key()))
        .orElse(network);
  }

  @Override
  public PeerListener listener(PeerListener router) {
    replica.listen(router);
    return replica;
  }
}
