package dev.mallard.testnet.ledger;

import dev.mallard.app.MallardNode;
import dev.mallard.certify.Protection;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigReading;
import dev.mallard.setup.NodeFolder;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.localnet.FreePorts;
import dev.mallard.testnet.localnet.ValidatorKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One of two RSMs with a ledger, and a bridge node for each of its members, in this process. */
final class LedgerSide implements AutoCloseable {

  /** Time passes by the nodes. */
  private static final Duration NO_BEAT = Duration.ofDays(1);

  private final RsmId id;
  private final URI place;
  private final Path folder;
  private final LedgerConnector ledger;
  private final List<ValidatorKeys> keys;
  private final List<Integer> peerPorts;
  private final List<MallardNode> nodes = new ArrayList<>();

  /**
   * Names its members in a ledger that is empty; no node runs yet.
   *
   * @param place of the ledger, as nodes have it in {@code chain.ledger}
   */
  LedgerSide(RsmId id, int replicas, Ledger empty, URI place, Path folder) throws IOException {
    this.id = id;
    this.place = place;
    this.folder = folder;
    this.ledger =
        new LedgerConnector(
            new LedgerDesk(id, empty, InstantSource.system()),
            Optional.empty(),
            BridgeAddress.ZERO,
            NO_BEAT,
            NO_BEAT);
    this.keys = ValidatorKeys.generate(replicas, new SecureRandom());
    this.peerPorts = FreePorts.pick(replicas);
    Map<BridgeAddress, String> members = new HashMap<>();
    for (int i = 0; i < replicas; i++) {
      members.put(keys.get(i).bridge().address(), "127.0.0.1:" + peerPorts.get(i));
    }
    ledger.desk().name(members);
  }

  RsmId id() {
    return id;
  }

  /** As its users and its owner see it. */
  LedgerConnector ledger() {
    return ledger;
  }

  /** Lets messages go to another one, and come from there. */
  void connect(LedgerSide other) throws IOException {
    ledger.desk().connect(other.ledger.desk().table(), false);
  }

  void start(LedgerSide other) throws IOException {
    for (int i = 0; i < keys.size(); i++) {
      start(i, other);
    }
  }

  /** Starts the node of a member, for the first time or again. */
  void start(int member, LedgerSide other) throws IOException {
    Path node = Files.createDirectories(folder.resolve("node-" + member));
    keys.get(member).save(node, new SecureRandom());
    Path file = Files.writeString(node.resolve("node.toml"), config(member, other));
    switch (ConfigFile.read(file, Map.of(), Map.of())) {
      case ConfigReading.Sound(var config, _) -> nodes.add(MallardNode.start(config));
      case ConfigReading.Unsound(var mistakes) ->
          throw new IllegalStateException(mistakes.toString());
    }
  }

  /** Stops the node of a member that was started first. */
  void stopFirst() {
    nodes.removeFirst().close();
  }

  /** Starts it with another protection than before. */
  void startSigned(int member) throws IOException {
    Path file = folder.resolve("node-" + member).resolve("node.toml");
    nodes.add(
        MallardNode.start(
            ((ConfigReading.Sound)
                    ConfigFile.read(file, Map.of(), Map.of("net.protection", "signed")))
                .config()));
  }

  private String config(int member, LedgerSide other) throws IOException {
    return NodeFolder.configOf(
        id,
        place,
        NodeFolder.remoteOf(
            other.id, List.of(new Endpoint("127.0.0.1", other.peerPorts.getFirst()))),
        Protection.PLAIN,
        new Endpoint("127.0.0.1", peerPorts.get(member)),
        "127.0.0.1",
        FreePorts.pick(1).getFirst());
  }

  @Override
  public void close() {
    nodes.forEach(MallardNode::close);
    ledger.close();
  }
}
