package dev.mallard.testnet.etcd;

import dev.mallard.certify.Protection;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.proto.ProtoWriter;
import dev.mallard.client.NodeApi;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.ChildProcess;
import dev.mallard.testnet.localnet.Errand;
import dev.mallard.testnet.localnet.StartFailedException;
import dev.mallard.testnet.localnet.ValidatorKeys;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real etcd cluster with etcd's usual limits, and a bridge node beside each. A member and its
 * node are a machine here.
 */
final class EtcdCluster {

  /** A machine's ports: etcd's clients, its peers, the node's peers, its REST. */
  private static final int PORTS = 4;

  private final EtcdNetwork network;
  private final long id;
  private final String program;
  private final List<Machine> machines = new ArrayList<>();
  private final String password = Long.toHexString(new SecureRandom().nextLong());
  private final HttpClient http = NodeApi.newHttpClient();
  private int made;
  private String remote = "";
  private Protection protection = Protection.SIGNED;

  /** Starts the members. */
  EtcdCluster(EtcdNetwork network, long id) throws IOException, StartFailedException {
    this.network = network;
    this.id = id;
    this.program = network.program();
    network.say("starting etcd cluster " + id + " with " + network.members() + " members");
    for (int i = 0; i < network.members(); i++) {
      machines.add(new Machine());
    }
    startMembers();
  }

  final class Machine {
    private final String name = id + "-" + made++;
    private final int port = network.ports(PORTS);
    private final EtcdClient client = login("root");
    private final List<ChildProcess> processes = new ArrayList<>();
    private Optional<ChildProcess> node = Optional.empty();

    private Machine() throws IOException {}

    String name() {
      return name;
    }

    /** The member's client port. */
    String address() {
      return "127.0.0.1:" + port;
    }

    /** As in {@code chain.ledger}. */
    String ledger() {
      return "http://root:" + password + "@" + address() + "/mallard/";
    }

    EtcdClient client() {
      return client;
    }

    EtcdClient login(String user) throws IOException {
      EtcdClient opened =
          new EtcdClient(URI.create("http://" + user + ":" + password + "@" + address()));
      network.atEnd(opened::close);
      return opened;
    }

    private String peerUrl() {
      return "http://127.0.0.1:" + (port + 1);
    }

    private String endpoint() {
      return "127.0.0.1:" + (port + 2);
    }

    NodeApi api() {
      return new NodeApi("http://127.0.0.1:" + (port + 3), http);
    }

    void startMember() throws StartFailedException {
      String all =
          machines.stream()
              .map(each -> each.name + "=" + each.peerUrl())
              .collect(Collectors.joining(","));
      processes.add(
          network.start(
              "etcd-" + name,
              List.of(
                  program,
                  "--name=" + name,
                  "--listen-client-urls=http://" + address(),
                  "--advertise-client-urls=http://" + address(),
                  "--listen-peer-urls=" + peerUrl(),
                  "--initial-advertise-peer-urls=" + peerUrl(),
                  "--initial-cluster=" + all,
                  "--initial-cluster-state=" + (made > network.members() ? "existing" : "new"),
                  "--log-level=error")));
    }

    void startNode() throws IOException, StartFailedException {
      Path folder = network.folder().node("node-" + name);
      if (Files.notExists(folder)) {
        SecureRandom random = new SecureRandom();
        ValidatorKeys.generate(random).save(Files.createDirectories(folder), random);
        EtcdNetwork.mallard(
            "ledger",
            "init",
            ledger(),
            "--id",
            id,
            "--endpoint",
            endpoint(),
            "--remote",
            remote,
            "--protection",
            protection,
            "--listen-host=127.0.0.1",
            "--api-port",
            port + 3,
            "--dir",
            folder);
      }
      node = Optional.of(network.startNode("node-" + name));
      node.ifPresent(processes::add);
    }

    /** Processor time of its node, which runs. */
    Duration nodeTime() {
      return node.flatMap(running -> ProcessHandle.of(running.pid()))
          .flatMap(process -> process.info().totalCpuDuration())
          .orElse(Duration.ZERO);
    }

    /** Its node runs on. */
    void killMember() {
      processes.stream()
          .filter(process -> !node.equals(Optional.of(process)))
          .forEach(ChildProcess::killNow);
    }

    /** With kill -9, the member first. */
    void kill() {
      processes.forEach(ChildProcess::killNow);
    }

    void restart() throws IOException, StartFailedException {
      startMember();
      startNode();
    }
  }

  long id() {
    return id;
  }

  List<Machine> machines() {
    return machines;
  }

  /** The machine that scripts talk to, and spare. */
  Machine first() {
    return machines.getFirst();
  }

  EtcdClient client() {
    return first().client();
  }

  String ledger() {
    return first().ledger();
  }

  /** As {@code --remote} takes it. */
  String contacts() {
    return id + "@" + machines.stream().map(Machine::endpoint).collect(Collectors.joining(","));
  }

  /** Writes its file for the other side. */
  Path describe() throws IOException {
    return Files.writeString(
        network.folder().chains().resolve(id + ".toml"),
        EtcdNetwork.mallard("ledger", "describe", ledger()));
  }

  void startMembers() throws IOException, StartFailedException {
    for (Machine machine : machines) {
      machine.startMember();
    }
    network.await("cluster " + id, () -> revision() > 0);
  }

  /** From now on clients log in; user {@code app} may read and write below a prefix. */
  void enableAuth(String prefix) throws IOException {
    for (String command :
        List.of(
            "user add root:" + password,
            "user add app:" + password,
            "role add app",
            "role grant-permission app --prefix readwrite " + prefix,
            "user grant-role app app",
            "auth enable")) {
      Errand.must(ctl(command).toArray(String[]::new));
    }
  }

  List<String> ctl(String command) {
    return Stream.concat(
            Stream.of(program, "ctl", "--command-timeout=30s", "--endpoints=" + first().address()),
            Stream.of(command.split(" ", -1)))
        .toList();
  }

  /** Returns when they have begun their first epoch. The clerk's machine is then the last one. */
  void startNodes(String other, Protection chosen) throws IOException, StartFailedException {
    this.remote = other;
    this.protection = chosen;
    network.say("starting a bridge node beside each member of " + id + ", " + chosen.word());
    for (Machine machine : machines) {
      machine.startNode();
    }
    network.await("the first epoch of " + id, () -> ask(LedgerDesk::hasEpoch));
    String clerk = client().get(Key.of("mallard/clerk")).map(KeyValue::text).orElse("");
    machines.sort(Comparator.comparing(machine -> machine.endpoint().equals(clerk)));
  }

  void awaitReady() throws IOException {
    for (Machine machine : machines) {
      network.await(
          "node " + machine.name,
          () -> {
            if (!machine.api().isReady()) {
              throw new IOException(machine.api().unready());
            }
            return true;
          });
    }
  }

  /** Removes a machine that is dead, and adds one with an empty disk and a new key. */
  void replace(Machine dead) throws IOException, StartFailedException {
    long member =
        client()
            .call("Cluster/MemberList", new ProtoWriter())
            .messages(2, network.members())
            .stream()
            .filter(each -> each.text(2).equals(dead.name))
            .findAny()
            .orElseThrow()
            .number(1);
    Machine fresh = new Machine();
    reconfigure("Cluster/MemberRemove", new ProtoWriter().number(1, member));
    reconfigure("Cluster/MemberAdd", new ProtoWriter().text(1, fresh.peerUrl()));
    machines.set(machines.indexOf(dead), fresh);
    fresh.restart();
    network.await(
        "an epoch with node " + fresh.name,
        () ->
            ask(desk ->
                desk.validators().read().entries().stream()
                    .anyMatch(entry -> entry.endpoint().equals(fresh.endpoint()))));
  }

  /** etcd refuses it for some seconds after any trouble. */
  private void reconfigure(String method, ProtoWriter request) throws IOException {
    network.await(
        method,
        () -> {
          client().call(method, request);
          return true;
        });
  }

  /** What its ledger knows. */
  interface Question<T> {
    T ask(LedgerDesk desk) throws IOException;
  }

  <T> T ask(Question<T> question) throws IOException {
    try (LedgerDesk desk =
        new LedgerDesk(
            new RsmId(id), new EtcdLedger(URI.create(ledger())), InstantSource.system())) {
      return question.ask(desk);
    }
  }

  long revision() throws IOException {
    return client().read(Key.of("any")).revision();
  }

  void put(String key, String value) throws IOException {
    client().commit(new Transaction().put(Key.of(key), value));
  }

  /** Empty if there is no such key. */
  String get(String key) throws IOException {
    return client().get(Key.of(key)).map(KeyValue::text).orElse("");
  }

  /** Returns when all that was written here below a prefix has reached another cluster's. */
  void flush(String prefix, EtcdCluster other, String there) throws IOException {
    String mark = Long.toString(System.nanoTime());
    network.await(
        "cluster " + id,
        () -> {
          put(prefix + "mark", mark);
          return true;
        });
    network.await(
        "the writes of " + id + " in " + other.id, () -> other.get(there + "mark").equals(mark));
  }
}
