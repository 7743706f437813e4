package org.example.kv;

import dev.mallard.picsou.Cluster;
import dev.mallard.picsou.Member;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

/** A replica's identity in Picsou and in Ratis. */
record Node(String name, long clusterId, Member member, RaftPeer peer) {
  /** Parses a line of {@code nodes.txt}: name, cluster, key id, Picsou endpoint, Raft address. */
  static Node parse(String line) {
    String[] words = line.split(" ");
    RaftPeer peer = RaftPeer.newBuilder().setId(words[0]).setAddress(words[4]).build();
    return new Node(words[0], Long.parseLong(words[1]), new Member(words[2], 1, words[3]), peer);
  }

  /** Returns the nodes as a Picsou cluster with Raft's fault model: a minority may crash. */
  static Cluster cluster(List<Node> nodes) {
    return Cluster.crashOnly(nodes.getFirst().clusterId, nodes.stream().map(Node::member).toList());
  }

  static RaftGroup group(List<Node> nodes) {
    RaftGroupId id = RaftGroupId.valueOf(new UUID(0, nodes.getFirst().clusterId));
    return RaftGroup.valueOf(id, nodes.stream().map(Node::peer).toList());
  }
}
