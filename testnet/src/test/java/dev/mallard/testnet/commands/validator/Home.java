package dev.mallard.testnet.commands.validator;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/** A node's folder, with a newly generated bridge key. */
record Home(Path folder, String key) {
  static Home create(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "node");
    BridgeKey key =
        new NodeFolder(folder, new SecureRandom()).makeKey(SignatureSchemes.fastest(), 1 << 12);
    return new Home(folder, key.address().toHex());
  }

  /** Writes the node's configuration and chain files, replacing any existing ones. */
  Home configure(ChainDescriptor local, ChainFile remote) throws IOException {
    NodeFolder node = new NodeFolder(folder, new SecureRandom());
    for (ChainDescriptor file : List.of(local, remote)) {
      Files.writeString(folder.resolve("chain-" + file.id() + ".toml"), file.toToml());
    }
    Endpoint endpoint = new Endpoint("127.0.0.1", 700);
    Files.writeString(
        node.config(),
        NodeFolder.configOf(local, List.of(remote), Path.of("data"), endpoint, "127.0.0.1", 1));
    return this;
  }

  String config() {
    return folder.resolve("node.toml").toString();
  }

  String keystore() {
    return folder.resolve("bridge-key.json").toString();
  }
}
