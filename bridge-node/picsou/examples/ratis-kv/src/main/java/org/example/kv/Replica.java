package org.example.kv;

import dev.mallard.picsou.Cluster;
import dev.mallard.picsou.HaltedException;
import dev.mallard.picsou.Picsou;
import dev.mallard.picsou.Receiver;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.TimeDuration;
import org.example.kv.Command.Members;
import org.example.kv.Command.Received;

/** One process of a cluster: a Ratis server and its end of the Picsou link. */
final class Replica {
  private Replica() {}

  static void run(Network network, Node self, Client client)
      throws IOException, InterruptedException {
    // These are always the first members. The replica learns of changes from its logs.
    Cluster local = Node.cluster(network.firstMembers(self.clusterId()));
    Cluster remote = Node.cluster(network.firstMembers(3 - self.clusterId()));
    try (Picsou picsou =
        Picsou.builder(network.key(self), local, remote)
            .endpoint(self.member().endpoint())
            .dataFolder(network.folder(self).resolve("picsou"))
            .start()) {
      Store store = new Store(picsou, local, remote);
      try (RaftServer server = raftServer(network, self, store)) {
        server.start();
        picsou.deliver(new Proposer(client));
        store.transmitForever();
      }
    }
  }

  /** Commits each delivered entry to this cluster's Raft log. {@link Store} confirms it. */
  private record Proposer(Client client) implements Receiver {
    @Override
    public void onEntry(long index, ByteBuffer payload) throws Exception {
      Command put = Command.decode(StandardCharsets.UTF_8.decode(payload).toString());
      client.commit(new Received(index, put));
    }

    @Override
    public void onMembers(Cluster members) throws Exception {
      client.commit(new Received(members.index(), new Members(members)));
    }

    /** The replica's supervisor restarts it, and the entry is delivered again. */
    @Override
    public void onHalt(HaltedException reason) {
      Runtime.getRuntime().halt(1);
    }
  }

  private static RaftServer raftServer(Network network, Node self, Store store) throws IOException {
    RaftProperties properties = new RaftProperties();
    URI address = URI.create("//" + self.peer().getAddress());
    GrpcConfigKeys.Server.setHost(properties, address.getHost());
    GrpcConfigKeys.Server.setPort(properties, address.getPort());
    RaftServerConfigKeys.setStorageDir(
        properties, List.of(network.folder(self).resolve("raft").toFile()));
    // The default election timeout of 150 to 300 ms is too short for six JVMs on one machine.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2));
    // A later member starts with no peers, and waits for the leader to contact it.
    RaftGroup first = Node.group(network.firstMembers(self.clusterId()));
    boolean isFirst = first.getPeers().contains(self.peer());
    return RaftServer.newBuilder()
        .setServerId(self.peer().getId())
        .setGroup(isFirst ? first : RaftGroup.valueOf(first.getGroupId()))
        .setOption(StartupOption.RECOVER)
        .setProperties(properties)
        .setStateMachine(store)
        .build();
  }
}
