package org.example.kv;

import dev.mallard.picsou.Cluster;
import java.util.HexFormat;

/** An entry of the Raft log, which is stored as text. */
sealed interface Command {
  /** A client's write. Picsou carries the same text to the other cluster. */
  record Put(String key, String value) implements Command {
    public Put {
      if (key.contains(" ")) {
        throw new IllegalArgumentException("a key has no spaces, got '" + key + "'");
      }
    }
  }

  /** A change of a cluster's members in Picsou. */
  record Members(Cluster cluster) implements Command {}

  /** The other cluster's command with the given index. */
  record Received(long index, Command command) implements Command {}

  default String encode() {
    return switch (this) {
      case Put(String key, String value) -> "put " + key + " " + value;
      case Members(Cluster cluster) -> "members " + HexFormat.of().formatHex(cluster.toBytes());
      case Received(long index, Command command) -> "received " + index + " " + command.encode();
    };
  }

  static Command decode(String text) {
    String[] words = text.split(" ", 3);
    return switch (words[0] + "/" + words.length) {
      case "put/3" -> new Put(words[1], words[2]);
      case "members/2" -> new Members(Cluster.fromBytes(HexFormat.of().parseHex(words[1])));
      case "received/3" -> new Received(Long.parseLong(words[1]), decode(words[2]));
      default -> throw new IllegalArgumentException("malformed command: " + words[0]);
    };
  }
}
