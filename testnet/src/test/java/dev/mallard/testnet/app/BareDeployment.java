package dev.mallard.testnet.app;

import dev.mallard.app.setup.NodeFolder;
import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.localnet.ReleasedContracts;
import dev.mallard.testnet.localnet.chain.AnvilChain;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * A minimal deployment of an Outbox, an Inbox and a StakeRegistry, with contracts version 1 or 2.
 * Test account 0 is the administrator.
 */
final class BareDeployment {
  static final BigInteger COIN = BigInteger.TEN.pow(18);

  private static final BridgeAddress NO_BRIDGE = BridgeAddress.fromHex("0x" + "66".repeat(20));

  final Outbox outbox;
  final Inbox inbox;
  final StakeRegistry registry;
  private final ChainClient chain;
  private final EvmNode anvil;
  private final URI rpc;
  private final Wallet admin;

  /**
   * Deploys the contracts. Epochs last 6 hours to 7 days, the trusting period is 30 days, and
   * evidence is accepted for 7 more days.
   */
  BareDeployment(AnvilChain on, ChainClient chain, int version) throws IOException {
    this.chain = chain;
    this.rpc = on.rpcUrl();
    this.anvil = new EvmNode(rpc);
    this.admin = Wallet.open(chain, 0);
    Address guardian = new Address(admin.address());
    String out = deploy(version, Outbox.class, guardian);
    String in = deploy(version, Inbox.class, new Address(out), guardian);
    String stakes =
        deploy(
            version,
            StakeRegistry.class,
            new Address(out),
            Address.DEFAULT,
            new Uint96(COIN),
            new Uint64(10),
            new Uint64(Duration.ofHours(6).toSeconds()),
            new Uint64(Duration.ofDays(7).toSeconds()),
            new Uint64(Duration.ofDays(30).toSeconds()),
            new Uint64(Duration.ofDays(7).toSeconds()));
    DefaultGasProvider unused = new DefaultGasProvider();
    this.outbox = Outbox.load(out, chain.web3j(), chain.reader(), unused);
    this.inbox = Inbox.load(in, chain.web3j(), chain.reader(), unused);
    this.registry = StakeRegistry.load(stakes, chain.web3j(), chain.reader(), unused);
    send(outbox, outbox.setWriters(in, stakes));
  }

  @SuppressWarnings("rawtypes") // The encoder of web3j takes raw types.
  private String deploy(int version, Class<? extends Contract> wrapper, Type... arguments)
      throws IOException {
    return chain.deploy(admin, ReleasedContracts.binary(version, wrapper), List.of(arguments));
  }

  /** Sends a transaction as the administrator. */
  void send(Contract to, RemoteFunctionCall<?> call) throws IOException {
    send(to, BigInteger.ZERO, call);
  }

  void send(Contract to, BigInteger wei, RemoteFunctionCall<?> call) throws IOException {
    chain.transact(Wallet.open(chain, 0), to.getContractAddress(), wei, call.encodeFunctionCall());
  }

  /**
   * Sends a transaction from any account or contract, by Anvil's impersonation. The sender's
   * balance is first set to one native token, to pay for gas.
   */
  void sendAs(String from, Contract to, RemoteFunctionCall<?> call) throws IOException {
    anvil.order("anvil_setBalance", from, "0x" + COIN.toString(16));
    anvil.order("anvil_impersonateAccount", from);
    Map<String, String> transaction =
        Map.of("from", from, "to", to.getContractAddress(), "data", call.encodeFunctionCall());
    chain.awaitReceipt(anvil.ask("eth_sendTransaction", transaction));
  }

  void advanceTime(Duration time) throws IOException {
    anvil.order("evm_increaseTime", time.toSeconds());
    anvil.order("anvil_mine", 1);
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
