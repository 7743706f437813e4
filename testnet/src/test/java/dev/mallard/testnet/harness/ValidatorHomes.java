package dev.mallard.testnet.harness;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.NodeConfig;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets up the folders of validators on chains of any family. */
public final class ValidatorHomes {
  private ValidatorHomes() {}

  /**
   * Configures a node as {@code mallard init} does, and bonds and funds its key. The node releases
   * no payouts, so that tests can inspect them and release them by hand.
   */
  public static NodeConfig join(Path path, ChainDescriptor local, ChainDescriptor remote)
      throws IOException {
    NodeFolder folder = new NodeFolder(path, new SecureRandom());
    BridgeKey key = folder.makeKey(SignatureSchemes.fastest(), 2);
    List<Integer> ports = FreePorts.pick(2);
    Endpoint endpoint = new Endpoint("127.0.0.1", ports.getFirst());
    folder.writeChain(local);
    folder.writeChain(remote);
    folder.writeConfig(
        NodeFolder.configOf(
                local, List.of(remote), Path.of("data"), endpoint, "127.0.0.1", ports.getLast())
            .replaceFirst("(?m)^release-budget", "# release-budget"));
    BigInteger hundred = BigInteger.TEN.pow(Families.of(local).traits().currency().decimals() + 2);
    try (Deployment deployment = Families.of(local).open(local, Access.COMMAND)) {
      RegistryPlanner owner =
          deployment
              .as(new UnrecordedKey(Accounts.key(0)))
              .registry(key.address(), Optional.empty());
      Unrecorded.run(owner.planJoin(key, endpoint, hundred).remaining());
      Unrecorded.run(owner.planFunding(key.address(), hundred).remaining());
    }
    return ValidatorNode.readConfig(folder.config(), Map.of());
  }
}
