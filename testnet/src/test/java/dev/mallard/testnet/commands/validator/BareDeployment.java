package dev.mallard.testnet.commands.validator;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.ReleasedContracts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.web3j.tx.Contract;

/**
 * A minimal deployment of an Outbox, an Inbox and a StakeRegistry, with contracts version 1 or 2.
 * Test account 0 is the administrator.
 */
final class BareDeployment {

  private static final BridgeAddress NO_BRIDGE = BridgeAddress.fromHex("0x" + "66".repeat(20));

  private static final Duration WEEK = Duration.ofDays(7);
  private static final RegistryRules RULES =
      new RegistryRules(
          RegistryRules.StakeLocation.REGISTRY,
          Accounts.COIN,
          10,
          Duration.ofHours(6),
          WEEK,
          Duration.ofDays(30),
          WEEK);

  final Outbox outbox;
  final Inbox inbox;
  final StakeRegistry registry;
  private final ChainClient chain;
  private final URI rpc;

  /**
   * Deploys the contracts. Epochs last 6 hours to 7 days, the trusting period is 30 days, and
   * evidence is accepted for 7 more days.
   */
  BareDeployment(DevChain on, int version) throws IOException {
    this.chain = on.client;
    this.rpc = on.rpcUrl();
    Wallet admin = on.admin();
    ChainFile file = ContractDeployment.predictChainFile(chain, rpc, admin, List.of());
    ReleasedContracts.deploy(version, file, chain, admin, RULES, 3);
    this.outbox = chain.load(Outbox::load, file.outbox().toHex());
    this.inbox = chain.load(Inbox::load, file.inbox().toHex());
    this.registry = chain.load(StakeRegistry::load, file.registry().toHex());
    on.send(outbox, outbox.setWriters(file.inbox().toHex(), file.registry().toHex()));
  }

  /**
   * Returns the deployment's chain file. The deployment has no TokenBridge, so the file gives a
   * placeholder address for it.
   */
  ChainFile file() {
    return file(new RsmId(chain.chainId()), rpc);
  }

  ChainFile file(RsmId id, URI url) {
    return new ChainFile(
        id, url, address(outbox), address(inbox), address(registry), NO_BRIDGE, 1, List.of());
  }

  private static BridgeAddress address(Contract contract) {
    return BridgeAddress.fromHex(contract.getContractAddress());
  }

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
}
