package dev.mallard.testnet.harness.node;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes each bridge node's folder, with its key and configuration. */
public record NodeFiles(NetworkFolder folder, SecureRandom random) {
  /** Returns the name of a validator's bridge node. */
  static String name(long chainId, int index) {
    return "node-" + chainId + "-" + index;
  }

  /**
   * Returns the description of a node that has no files or process yet. {@code ports} holds the
   * peer port, then the REST port.
   */
  public Node plan(
      Side side, int index, BigInteger stake, ValidatorKeys keys, List<Integer> ports) {
    String name = name(side.chainId(), index);
    return new Node(
        index,
        stake.toString(),
        keys.address(),
        ports.getLast(),
        ports.getFirst(),
        folder.node(name).resolve("node.toml").toString(),
        NetworkState.Running.none(name, folder.log(name)));
  }

  /**
   * Writes the key and configuration of a bridge node of an EVM, Algorand or CometBFT chain.
   *
   * @param contact the index, on each other chain, of the node to use as the bootstrap contact; it
   *     wraps around if that chain has fewer nodes
   */
  public void write(Side side, List<Side> others, Node node, ValidatorKeys keys, int contact)
      throws IOException {
    save(node, keys);
    List<NodeConfigText.Remote> remotes = new ArrayList<>();
    for (Side other : others) {
      Node contactNode = other.nodes().get(contact % other.nodes().size());
      remotes.add(new NodeConfigText.Remote(other, contactNode.endpoint()));
    }
    List<Path> chainFiles =
        side.hasContracts()
                // The node serves dapps only if every chain has contracts.
                && others.stream().allMatch(Side::hasContracts)
            ? Stream.concat(Stream.of(side), others.stream())
                .map(each -> folder.chainFile(each.chainId()))
                .toList()
            : List.of();
    String text =
        NodeConfigText.of(
            side, node.index(), remotes, chainFiles, node.peerPort(), node.restPort());
    Files.writeString(Path.of(node.config()), text);
  }

  /** Writes the folder of a ledger's node by running {@code mallard ledger init}. */
  public void write(
      Side side, List<Side> others, Node node, ValidatorKeys keys, Protection protection)
      throws IOException {
    Stream<String> arguments =
        Stream.of(
            "ledger",
            "init",
            side.chainNodeOf(node.index()).rpcUrl(),
            "--id=" + side.chainId(),
            "--endpoint=" + node.endpoint(),
            "--protection=" + protection,
            "--listen-host=127.0.0.1",
            "--api-port=" + node.restPort(),
            "--dir=" + save(node, keys));
    CommandResult.mallard(
            Stream.concat(arguments, others.stream().map(this::remoteOption)).toArray())
        .orThrow();
  }

  private String remoteOption(Side other) {
    return other.hasContracts()
        ? "--remote=" + folder.chainFile(other.chainId())
        : other.nodes().stream()
            .map(node -> node.endpoint().toString())
            .collect(Collectors.joining(",", "--remote=" + other.chainId() + "@", ""));
  }

  private Path save(Node node, ValidatorKeys keys) throws IOException {
    Path home = Files.createDirectories(folder.node(node.name()));
    keys.save(home, random);
    return home;
  }
}
