package org.example.kv;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest.Arguments;
import org.apache.ratis.protocol.SetConfigurationRequest.Mode;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.LoggerFactory;

/** A client of one cluster. */
final class Client implements Closeable {
  private static final TimeDuration PAUSE = TimeDuration.ONE_SECOND.multiply(0.25);

  private final RaftClient raft;

  Client(Network network, long clusterId) {
    raft =
        RaftClient.newBuilder()
            .setProperties(new RaftProperties())
            .setRaftGroup(Node.group(network.nodes(clusterId)))
            .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(40, PAUSE))
            .build();
  }

  /** Commits a command at least once, and returns its index. Waits while there is no leader. */
  long commit(Command command) throws IOException, InterruptedException {
    while (true) {
      try {
        return Long.parseLong(text(raft.io().send(Message.valueOf(command.encode()))));
      } catch (StateMachineException refused) {
        throw refused;
      } catch (IOException failure) {
        LoggerFactory.getLogger(Client.class).warn("retrying after {}", failure.toString());
        PAUSE.sleep();
      }
    }
  }

  /** Queries one replica, which may lag behind its leader. */
  String query(Node node, String query) throws IOException {
    return text(raft.io().sendStaleRead(Message.valueOf(query), 0, node.peer().getId()));
  }

  /** Changes the members in Ratis and in Picsou. The new members must be running. */
  void changeMembers(List<Node> next) throws IOException, InterruptedException {
    if (next.stream().map(Node::clusterId).distinct().count() != 1) {
      throw new IllegalArgumentException("the members must belong to one cluster");
    }
    Command change = new Command.Members(Node.cluster(next));
    List<RaftPeer> peers = next.stream().map(Node::peer).toList();
    Arguments add = Arguments.newBuilder().setServersInNewConf(peers).setMode(Mode.ADD).build();
    text(raft.admin().setConfiguration(add));
    // The old members certify the change, so they stay in the Raft group until it is quacked.
    long index = commit(change);
    while (status(next.getFirst(), "quacked") < index) {
      PAUSE.sleep();
    }
    text(raft.admin().setConfiguration(peers));
  }

  long status(Node node, String name) throws IOException {
    var lines = query(node, "status").lines().filter(line -> line.startsWith(name + "="));
    return Long.parseLong(lines.findFirst().orElseThrow().substring(name.length() + 1));
  }

  private static String text(RaftClientReply reply) throws IOException {
    if (!reply.isSuccess()) {
      throw reply.getException();
    }
    return reply.getMessage() == null ? "" : reply.getMessage().getContent().toStringUtf8();
  }

  @Override
  public void close() throws IOException {
    raft.close();
  }
}
