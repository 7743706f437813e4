package org.example.kv;

import dev.mallard.picsou.MemberKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** The configuration: a folder with {@code nodes.txt}, and a subfolder for each node. */
record Network(Path root, List<Node> nodes) {
  /** Creates the clusters 1 and 2 on 16 loopback ports, each with three members and a spare. */
  static Network create(Path root, int port) throws IOException {
    var ownerOnly = PosixFilePermissions.fromString("rwx------");
    Files.createDirectory(root, PosixFilePermissions.asFileAttribute(ownerOnly));
    List<String> lines = new ArrayList<>();
    for (String name : List.of("a1", "a2", "a3", "a4", "b1", "b2", "b3", "b4")) {
      MemberKey key = MemberKey.generate();
      Files.write(Files.createDirectory(root.resolve(name)).resolve("key"), key.secret());
      String cluster = name.startsWith("a") ? "1" : "2";
      lines.add(
          String.join(" ", name, cluster, key.id(), "127.0.0.1:" + port++, "127.0.0.1:" + port++));
    }
    Files.write(root.resolve("nodes.txt"), lines);
    return read(root);
  }

  static Network read(Path root) throws IOException {
    List<String> lines = Files.readAllLines(root.resolve("nodes.txt"));
    return new Network(root, lines.stream().map(Node::parse).toList());
  }

  Node node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("nodes.txt has no node " + name));
  }

  List<Node> nodes(long clusterId) {
    return nodes.stream().filter(node -> node.clusterId() == clusterId).toList();
  }

  List<Node> firstMembers(long clusterId) {
    return nodes(clusterId).subList(0, 3);
  }

  Path folder(Node node) {
    return root.resolve(node.name());
  }

  MemberKey key(Node node) throws IOException {
    return MemberKey.of(Files.readAllBytes(folder(node).resolve("key")));
  }
}
