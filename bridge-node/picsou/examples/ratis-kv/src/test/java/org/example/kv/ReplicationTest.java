package org.example.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.Picsou;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs both clusters as processes, and kills them while a client writes to each. */
final class ReplicationTest {
  private static final List<Long> CLUSTERS = List.of(1L, 2L);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Map<Long, Client> clients = new HashMap<>();
  private final Map<Long, Writer> writers = new HashMap<>();
  private Network network;
  private Processes processes;

  /** A failed test keeps the folder, which holds the replicas' logs. */
  @BeforeEach
  void configure(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    network = Network.create(folder.resolve("kv"), Processes.freePorts());
    processes = new Processes(network);
  }

  @AfterEach
  void stop() throws IOException {
    writers.values().forEach(Writer::close);
    processes.close();
    for (Client client : clients.values()) {
      client.close();
    }
  }

  @Test
  @Timeout(value = 8, unit = TimeUnit.MINUTES)
  void everyReplicaEndsWithTheAcknowledgedWrites() throws Exception {
    for (long cluster : CLUSTERS) {
      processes.start(network.firstMembers(cluster));
      clients.put(cluster, new Client(network, cluster));
      writers.put(cluster, new Writer(network, cluster));
    }
    awaitReplication("the start");
    Command tooLarge = new Command.Put("large", "x".repeat(Picsou.ENTRY_BYTES_MAX));
    assertThrows(StateMachineException.class, () -> clients.get(1L).commit(tooLarge));

    await("a planned change of leader", () -> transferLeadership(2));
    awaitReplication("a planned change of leader");

    List<Node> leaders = List.of(leader(1), leader(2));
    processes.kill(leaders);
    awaitReplication("killing both leaders");

    processes.kill(processes.running(1));
    awaitWrites(2);
    processes.start(List.of(leaders.getLast()));
    processes.start(nodes("a1", "a2", "a3", "a4"));
    awaitReplication("killing cluster 1", nodes("a1", "a2", "a3", "b1", "b2", "b3"));

    // Only a1 and a4 remain, so both Raft and Picsou need the new member for a quorum.
    await("a4 to listen", () -> role(network.node("a4")) != null);
    clients.get(1L).changeMembers(nodes("a1", "a2", "a4"));
    processes.kill(nodes("a2", "a3"));
    awaitReplication("replacing a3 with a4");

    killCluster2AfterItHasLostItsQuorum();
    processes.kill(nodes("a4"));
    processes.start(nodes("a4", "b1", "b2", "b3"));
    awaitReplication("killing cluster 2 and the new member");

    processes.start(nodes("a2"));
    assertAllReplicasHoldTheWrites();
  }

  /** The last replica still receives entries, but can no longer commit them. */
  private void killCluster2AfterItHasLostItsQuorum() throws Exception {
    processes.kill(nodes("b1", "b2"));
    awaitWrites(1);
    Node last = network.node("b3");
    assertTrue(
        status(last, "confirmed") <= status(last, "applied"),
        "b3 has confirmed an entry that it has not applied");
    processes.kill(List.of(last));
    awaitWrites(1);
  }

  private void assertAllReplicasHoldTheWrites() throws Exception {
    Map<String, String> expected = new TreeMap<>();
    for (Writer writer : writers.values()) {
      expected.putAll(writer.finish());
    }
    Map<Long, Long> last = new HashMap<>();
    for (long cluster : CLUSTERS) {
      last.put(cluster, clients.get(cluster).commit(new Command.Put("end", "yes")));
      expected.put(cluster + "/end", "yes");
    }
    String dump =
        expected.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
    for (long cluster : CLUSTERS) {
      assertEquals(3, processes.running(cluster).size());
      for (Node node : processes.running(cluster)) {
        awaitStatus(node, "quacked", last.get(cluster));
        awaitStatus(node, "applied", last.get(3 - cluster));
        assertEquals(dump, clients.get(cluster).query(node, "dump"), node.name());
      }
    }
  }

  private void awaitReplication(String event) throws Exception {
    awaitReplication(
        event, CLUSTERS.stream().map(processes::running).flatMap(List::stream).toList());
  }

  /** Waits until the replicas have applied new writes of the other cluster. */
  private void awaitReplication(String event, List<Node> replicas) throws Exception {
    Map<Long, Long> targets = new HashMap<>();
    writers.forEach((cluster, writer) -> targets.put(cluster, writer.lastIndex() + 6));
    for (Node node : replicas) {
      awaitStatus(node, "applied", targets.get(3 - node.clusterId()));
    }
    IO.println(Instant.now() + " replicated up to " + targets + " after " + event);
  }

  private void awaitWrites(long cluster) throws Exception {
    Writer writer = writers.get(cluster);
    long target = writer.lastIndex() + 6;
    await("writes to cluster " + cluster, () -> writer.lastIndex() >= target);
  }

  private void awaitStatus(Node node, String name, long target) throws Exception {
    try {
      await(node.name() + " to have " + name + " " + target, () -> status(node, name) >= target);
    } catch (AssertionError failure) {
      processes.assertAlive();
      String status = clients.get(node.clusterId()).query(node, "status");
      throw new AssertionError(failure.getMessage() + "\n" + status, failure);
    }
  }

  private long status(Node node, String name) throws IOException {
    return clients.get(node.clusterId()).status(node, name);
  }

  private Node leader(long cluster) throws Exception {
    while (true) {
      for (Node node : processes.running(cluster)) {
        if (role(node) == RaftPeerRole.LEADER) {
          return node;
        }
      }
      awaitWrites(cluster);
    }
  }

  private boolean transferLeadership(long cluster) throws Exception {
    Node leader = leader(cluster);
    Node next =
        processes.running(cluster).stream().filter(node -> !node.equals(leader)).toList().getFirst();
    try (RaftClient raft = raftClient(Node.group(List.of(leader)))) {
      return raft.admin().transferLeadership(next.peer().getId(), 10_000).isSuccess();
    }
  }

  private static RaftClient raftClient(RaftGroup group) {
    return RaftClient.newBuilder()
        .setProperties(new RaftProperties())
        .setRaftGroup(group)
        .setRetryPolicy(RetryPolicies.noRetry())
        .build();
  }

  private static RaftPeerRole role(Node node) throws IOException {
    RaftGroup group = Node.group(List.of(node));
    try (RaftClient raft = raftClient(group)) {
      var info = raft.getGroupManagementApi(node.peer().getId()).info(group.getGroupId());
      return info.getRoleInfoProto().getRole();
    }
  }

  /** Polls a condition. A failed request means that a replica is still starting. */
  private void await(String description, Callable<Boolean> condition) throws Exception {
    Instant deadline = Instant.now().plus(TIMEOUT);
    Exception unreachable = null;
    while (Instant.now().isBefore(deadline)) {
      processes.assertAlive();
      try {
        if (condition.call()) {
          return;
        }
      } catch (IOException | StatusRuntimeException failure) {
        unreachable = failure;
      }
      TimeUnit.MILLISECONDS.sleep(200);
    }
    throw new AssertionError("timed out waiting for " + description, unreachable);
  }

  private List<Node> nodes(String... names) {
    return List.of(names).stream().map(network::node).toList();
  }
}
