package dev.mallard.testnet.harness.chain;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A local etcd cluster. Each member is recorded as a chain node, with the URL at which that member
 * serves the ledger as its RPC URL.
 */
public final class EtcdChain extends LocalChain {
  /**
   * The build recipe of the etcd server. With {@code ctl} as its first argument, the executable
   * acts as etcdctl.
   */
  public static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("etcd", "etcd", "1 to 3 minutes");

  /**
   * The size limit of etcd's database. It is raised because benchmarks write more than the default
   * of 2 GiB.
   */
  private static final long QUOTA_BYTES = 8L << 30;

  private final Path program;
  private final int size;
  private final Optional<String> login;

  /**
   * Creates the cluster without launching it.
   *
   * @param login the credentials as {@code user:password}, if clients must authenticate
   */
  public EtcdChain(
      Path program,
      RsmId id,
      int size,
      Optional<String> login,
      NetworkFolder folder,
      OnStarted onStarted) {
    super(id, folder, onStarted);
    this.program = program;
    this.size = size;
    this.login = login;
  }

  /** Returns a member's command line, in a list that the caller may extend. */
  public static List<String> memberCommand(
      Path program, String name, String clientUrl, String peerUrl, String initialCluster) {
    return new ArrayList<>(
        List.of(
            program.toString(),
            "--name=" + name,
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=" + initialCluster,
            "--log-level=error"));
  }

  /**
   * Returns an etcdctl command line that addresses the given member, with the credentials from its
   * URL.
   */
  public static List<String> ctl(ChainNode member, String arguments) {
    URI url = URI.create(member.rpcUrl());
    List<String> command =
        new ArrayList<>(
            List.of(member.command().getFirst(), "ctl", "--endpoints=" + LOOPBACK + url.getPort()));
    login(member).ifPresent(login -> command.add("--user=" + login));
    command.addAll(List.of(arguments.split(" ", -1)));
    return command;
  }

  private static Optional<String> login(ChainNode member) {
    return Optional.ofNullable(URI.create(member.rpcUrl()).getUserInfo());
  }

  @Override
  public void launch() throws IOException {
    int port = FreePorts.range(2 * size);
    String initialCluster =
        IntStream.range(0, size)
            .mapToObj(i -> name(i) + "=" + peerUrl(port + 2 * i))
            .collect(Collectors.joining(","));
    for (int i = 0; i < size; i++) {
      nodes.add(startMember(name(i), port + 2 * i, initialCluster, "new"));
    }
  }

  /**
   * Removes a dead member from its cluster, and starts a replacement with the same name, an empty
   * disk and new ports.
   *
   * @param liveMember a running member, through which the membership is changed
   */
  public static ChainNode replace(
      RsmId id,
      ChainNode dead,
      ChainNode liveMember,
      NetworkFolder folder,
      OnStarted onStarted,
      Await.Waiter waiter)
      throws IOException {
    String name = dead.process().name();
    // etcd rejects membership changes for some seconds after any fault, so they are retried.
    waiter.await(
        "the removal of " + name,
        () -> {
          for (String row :
              CommandResult.run(ctl(liveMember, "member list")).orThrow().lines().toList()) {
            if (row.contains(", " + name + ", ")) {
              CommandResult.run(ctl(liveMember, "member remove " + row.split(",", 2)[0])).orThrow();
            }
          }
          return true;
        });
    int port = FreePorts.range(2);
    String add = "member add " + name + " --peer-urls=" + peerUrl(port);
    StringBuilder output = new StringBuilder();
    waiter.await(
        add, () -> !output.append(CommandResult.run(ctl(liveMember, add)).orThrow()).isEmpty());
    String initialCluster =
        output.toString().replaceFirst("(?s).*ETCD_INITIAL_CLUSTER=\"([^\"]*)\".*", "$1");
    NetworkFolder.deleteTree(folder.chains().resolve(name + ".etcd"));
    Path program = Path.of(dead.command().getFirst());
    return new EtcdChain(program, id, 1, login(dead), folder, onStarted)
        .startMember(name, port, initialCluster, "existing");
  }

  /**
   * Returns the peer URL of the member with the given client port. The peer port directly follows
   * the client port.
   */
  private static String peerUrl(int port) {
    return "http://" + LOOPBACK + (port + 1);
  }

  private ChainNode startMember(String name, int port, String initialCluster, String clusterState)
      throws IOException {
    List<String> command =
        memberCommand(program, name, "http://" + LOOPBACK + port, peerUrl(port), initialCluster);
    command.add("--initial-cluster-state=" + clusterState);
    command.add("--auto-compaction-retention=1h");
    command.add("--quota-backend-bytes=" + QUOTA_BYTES);
    String url =
        "http://" + login.map(user -> user + "@").orElse("") + LOOPBACK + port + "/mallard/";
    return new ChainNode(url, "", command, start(name, command, folder.chains()));
  }

  /**
   * Waits until the cluster has elected a leader, and then enables authentication if the members'
   * URLs have credentials.
   */
  @Override
  public void awaitUp() throws IOException {
    await("has not elected a leader", node -> node.ledgerHeight().isPresent());
    ChainNode first = nodes.getFirst();
    for (String arguments :
        login.map(root -> List.of("user add " + root, "auth enable")).orElse(List.of())) {
      CommandResult result = CommandResult.run(ctl(first, arguments));
      if (!result.isSuccess()) {
        throw first.process().startFailure("could not enable authentication: " + result.output());
      }
    }
  }
}
