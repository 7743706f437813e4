package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ReleasedContracts.versionOf;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A chain with one deployment of the bridge's contracts. The wrappers of the contracts read state
 * and encode calls, which {@link #send} sends.
 */
public class BridgedChain extends DevChain {
  public static final String NATIVE = BridgeAddress.ZERO.toHex();

  /** The deployment's chain file. */
  public final Path path;

  private final Supplier<ChainFile> addresses;

  BridgedChain(DevChain chain, int admin, Path path, Supplier<ChainFile> addresses, Runnable stop) {
    super(chain.rpcUrl(), chain.client, admin, stop);
    this.path = path;
    this.addresses = addresses;
  }

  /** Uses a deployment on a chain, which can have several. The caller closes the chain. */
  public static BridgedChain on(DevChain chain, Path path) throws IOException {
    ChainFile file = ChainFile.read(path);
    return new BridgedChain(chain, 0, path, () -> file, () -> {});
  }

  /**
   * Deploys contracts without {@code mallard deploy}, which is faster, and writes their chain file
   * into a folder. Test account 0 is the administrator. The caller closes the chain.
   *
   * @param contracts 4, or 3 to leave the TokenBridge's address without code
   */
  static BridgedChain deploy(
      DevChain chain, Path folder, ContractsVersion version, RegistryRules rules, int contracts)
      throws IOException {
    Wallet admin = Wallet.open(chain.client, 0);
    ChainFile file =
        ContractDeployment.predictChainFile(chain.client, chain.rpcUrl(), admin, List.of());
    ReleasedContracts.deploy(version, file, chain.client, admin, rules, contracts);
    Path path = folder.resolve(chain.id + file.bridge().toHex() + ".toml");
    BridgedChain deployed = on(chain, Files.writeString(path, file.toToml()));
    Outbox outbox = deployed.outbox();
    deployed.send(outbox, outbox.setWriters(file.inbox().toHex(), file.registry().toHex()));
    return deployed;
  }

  /**
   * Deploys an Outbox, an Inbox and a StakeRegistry of version 1 or 2. The least bond is one token,
   * epochs last 6 hours to 7 days, the trusting period is 30 days, and evidence counts for 7 more.
   */
  public static BridgedChain deployWithoutTokens(DevChain chain, Path folder, int major)
      throws IOException {
    RegistryRules rules =
        new RegistryRules(
            RegistryRules.StakeLocation.REGISTRY,
            Accounts.COIN,
            10,
            Duration.ofHours(6),
            Duration.ofDays(7),
            Duration.ofDays(30),
            Duration.ofDays(7));
    return deploy(chain, folder, versionOf(major), rules, 3);
  }

  /** Connects to the running chain of a chain file. Closing leaves the chain running. */
  public static BridgedChain open(Path path) throws IOException {
    ChainFile file = ChainFile.read(path);
    ChainClient client = ChainClient.connect(file);
    DevChain chain = new DevChain(file.rpc(), client, 0, client::close);
    return new BridgedChain(chain, 0, path, () -> file, chain::close);
  }

  public ChainFile file() throws IOException {
    return ChainFile.read(path);
  }

  /**
   * Returns a chain file with these contracts' addresses, but with the given chain ID and RPC URL.
   */
  public ChainFile fileAs(RsmId chain, URI url) {
    ChainFile file = addresses.get();
    return new ChainFile(
        chain, url, file.outbox(), file.inbox(), file.registry(), file.bridge(), 1, List.of());
  }

  public Outbox outbox() {
    return client.load(Outbox::load, addresses.get().outbox().toHex());
  }

  public Inbox inbox() {
    return client.load(Inbox::load, addresses.get().inbox().toHex());
  }

  public StakeRegistry registry() {
    return client.load(StakeRegistry::load, addresses.get().registry().toHex());
  }

  public TokenBridge bridge() {
    return client.load(TokenBridge::load, addresses.get().bridge().toHex());
  }

  /** Returns the address of this chain's wrapped token for another chain's token. */
  public String wrapped(BridgedChain origin, String token) throws Exception {
    return bridge().bridged(origin.id, token).send();
  }

  public BridgedToken wrappedNative(BridgedChain origin) throws Exception {
    return client.load(BridgedToken::load, wrapped(origin, NATIVE));
  }

  /** Returns all entries that this chain has sent to another. */
  public List<Inbox.Entry> sent(BridgedChain to) throws IOException {
    return client.logs(outbox().getContractAddress(), Outbox.SENT_EVENT, 0).stream()
        .map(Outbox::getSentEventFromLog)
        .filter(e -> e.destination.equals(to.id))
        .map(e ->
            new Inbox.Entry(
                e.index, e.sender, e.recipient, e.gasLimit, e.flags, e.deadline, e.fee, e.payload))
        .toList();
  }

  /** Returns how many of a source's entries the Inbox has accepted. */
  public long delivered(BridgedChain source) throws Exception {
    return inbox().stream(source.id).send().component1().longValueExact();
  }

  /** Returns the message ID of the last entry that this chain has sent to another. */
  public String lastMessageId(BridgedChain to) throws Exception {
    return id + "-" + to.id + "-" + outbox().stream(to.id).send().component1();
  }

  /** Registers a validator's key with a bond in wei, or raises its bond to that amount. */
  public void join(Wallet owner, BridgeKey key, int port, BigInteger bond) throws IOException {
    Unrecorded.run(
        new Registration(addresses.get().registry(), owner, key.address())
            .planJoin(key, new Endpoint("127.0.0.1", port), bond)
            .remaining());
  }

  /** Returns a validator's keystore, if the chain file is in the folder of a local network. */
  public String keystore(int validator) {
    return home(validator).resolve("bridge-key.json").toString();
  }

  public BridgeKey key(int validator) throws IOException {
    return ValidatorKeys.load(home(validator)).bridge();
  }

  private Path home(int validator) {
    return new NetworkFolder(path.resolveSibling("")).node("node-" + id + "-" + validator);
  }
}
