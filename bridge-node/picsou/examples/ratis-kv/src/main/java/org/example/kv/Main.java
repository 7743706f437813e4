package org.example.kv;

import java.nio.file.Path;
import java.util.stream.Stream;

/** The command line. */
public final class Main {
  private static final String USAGE =
      """
      usage: FOLDER init FIRST_PORT
             FOLDER run|dump|status NODE
             FOLDER put NODE KEY VALUE
             FOLDER members NODE...\
      """;

  private Main() {}

  public static void main(String[] args) throws Exception {
    // The libraries' threads would otherwise keep a failed replica alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          failure.printStackTrace();
          System.exit(1);
        });
    if (args.length < 3 || (args[1].equals("put") && args.length != 5)) {
      throw new IllegalArgumentException(USAGE);
    }
    if (args[1].equals("init")) {
      Network.create(Path.of(args[0]), Integer.parseInt(args[2]));
      return;
    }
    Network network = Network.read(Path.of(args[0]));
    Node node = network.node(args[2]);
    try (Client client = new Client(network, node.clusterId())) {
      switch (args[1]) {
        case "run" -> Replica.run(network, node, client);
        case "dump", "status" -> IO.println(client.query(node, args[1]));
        case "put" -> IO.println("entry " + client.commit(new Command.Put(args[3], args[4])));
        case "members" -> client.changeMembers(Stream.of(args).skip(2).map(network::node).toList());
        default -> throw new IllegalArgumentException(USAGE);
      }
    }
    System.exit(0);
  }
}
