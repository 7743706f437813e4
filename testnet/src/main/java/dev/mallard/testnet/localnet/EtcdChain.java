package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A real etcd cluster on this machine. Each member is a chain node, whose URL names the ledger. */
public final class EtcdChain implements LocalChain {
  private static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("etcd", "etcd", "1 to 3 minutes");

  private static final String HOST = "127.0.0.1:";

  /** A benchmark writes more than the default of 2 GiB. */
  private static final long QUOTA_BYTES = 8L << 30;

  private final RsmId id;
  private final List<ChainNode> nodes;
  private final NetworkFolder folder;

  private EtcdChain(RsmId id, List<ChainNode> nodes, NetworkFolder folder) {
    this.id = id;
    this.nodes = List.copyOf(nodes);
    this.folder = folder;
  }

  /** The server, and with {@code ctl} in front its etcdctl; built on first use. */
  public static Path program(Progress progress, OnStarted onStarted)
      throws IOException, StartFailedException {
    return GoProgram.ofCheckout(PROGRAM).ready(progress, onStarted);
  }

  /** A member's command line, in a list that the caller may extend. */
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

  /** The command line of etcdctl against a member, with its credentials. */
  public static List<String> ctl(ChainNode member, String words) {
    URI url = URI.create(member.rpcUrl());
    List<String> command =
        new ArrayList<>(
            List.of(member.command().getFirst(), "ctl", "--endpoints=" + HOST + url.getPort()));
    login(member).ifPresent(login -> command.add("--user=" + login));
    command.addAll(List.of(words.split(" ", -1)));
    return command;
  }

  private static Optional<String> login(ChainNode member) {
    return Optional.ofNullable(URI.create(member.rpcUrl()).getUserInfo());
  }

  /** Starts the members and does not wait for them. */
  static EtcdChain launch(Path program, NetworkPlan plan, int side, OnStarted onStarted)
      throws IOException, StartFailedException {
    int size = plan.stakes(side).size();
    int port = FreePorts.range(2 * size);
    String stem = "chain-" + plan.id(side) + "-";
    String all =
        IntStream.range(0, size)
            .mapToObj(i -> stem + i + "=" + peerUrl(port + 2 * i))
            .collect(Collectors.joining(","));
    Optional<String> login =
        Optional.of("root:" + Long.toHexString(new SecureRandom().nextLong()))
            .filter(any -> plan.ledgers().hasLogin());
    Launcher launcher = new Launcher(program, login, "new", plan.folder(), onStarted);
    List<ChainNode> nodes = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      nodes.add(launcher.start(stem + i, port + 2 * i, all));
    }
    return new EtcdChain(plan.id(side), nodes, plan.folder());
  }

  /**
   * Removes a dead member from its cluster, and starts one of the same name with an empty disk and
   * new ports.
   *
   * @param living a member that runs
   */
  static ChainNode replace(LocalNetwork network, ChainNode dead, ChainNode living)
      throws IOException, StartFailedException {
    String name = dead.process().name();
    // etcd refuses changes of membership for some seconds after any fault.
    network.await(
        "the removal of " + name,
        () -> {
          for (String row :
              CommandResult.run(ctl(living, "member list")).orThrow().lines().toList()) {
            if (row.contains(", " + name + ", ")) {
              CommandResult.run(ctl(living, "member remove " + row.split(",", 2)[0])).orThrow();
            }
          }
          return true;
        });
    int port = FreePorts.range(2);
    String add = "member add " + name + " --peer-urls=" + peerUrl(port);
    StringBuilder said = new StringBuilder();
    network.await(add, () -> !said.append(CommandResult.run(ctl(living, add)).orThrow()).isEmpty());
    String all = said.toString().replaceFirst("(?s).*ETCD_INITIAL_CLUSTER=\"([^\"]*)\".*", "$1");
    NetworkFolder.deleteTree(network.folder().chains().resolve(name + ".etcd"));
    Path program = Path.of(dead.command().getFirst());
    return new Launcher(program, login(dead), "existing", network.folder(), network::onStarted)
        .start(name, port, all);
  }

  /** A member has two ports in a row: for clients, and for peers. */
  private static String peerUrl(int port) {
    return "http://" + HOST + (port + 1);
  }

  private record Launcher(
      Path program,
      Optional<String> login,
      String clusterState,
      NetworkFolder folder,
      OnStarted onStarted) {
    ChainNode start(String name, int port, String all) throws StartFailedException {
      List<String> command =
          memberCommand(program, name, "http://" + HOST + port, peerUrl(port), all);
      command.add("--initial-cluster-state=" + clusterState);
      command.add("--auto-compaction-retention=1h");
      command.add("--quota-backend-bytes=" + QUOTA_BYTES);
      ChildProcess process = ChildProcess.start(name, command, folder.chains(), folder.log(name));
      onStarted.onStarted(process);
      String url = "http://" + login.map(user -> user + "@").orElse("") + HOST + port + "/mallard/";
      return new ChainNode(url, "", command, NetworkState.Running.of(process));
    }
  }

  @Override
  public RsmId id() {
    return id;
  }

  @Override
  public List<ChainNode> nodes() {
    return nodes;
  }

  /** Also enables authentication, if the members' URLs have credentials. */
  @Override
  public void awaitUp() throws StartFailedException {
    StartupWait.until(
        this,
        folder,
        "elects no leader",
        () -> nodes.stream().allMatch(node -> node.ledgerHeight().isPresent()));
    ChainNode first = nodes.getFirst();
    for (String words :
        login(first).map(root -> List.of("user add " + root, "auth enable")).orElse(List.of())) {
      CommandResult errand = CommandResult.run(ctl(first, words));
      if (!errand.isDone()) {
        throw BftChain.failure(first.process(), "enables no authentication: " + errand.output());
      }
    }
  }
}
