package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.localnet.ReleasedContracts.binary;
import static dev.mallard.testnet.localnet.ReleasedContracts.versionOf;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.deploy.ContractDeployment;
import dev.mallard.bridge.evm.validator.Registration;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.app.HolderChains.Chain;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * A bridge between the two {@link HolderChains}, with the current contracts or those of a release.
 * It has one validator per chain, and nothing is delivered unless a test delivers it.
 */
final class HolderBridge implements AutoCloseable {
  static final String NATIVE = BridgeAddress.ZERO.toHex();
  private static final int VALIDATOR_ACCOUNT = 5;
  static final BridgeKey VALIDATOR = Accounts.key(VALIDATOR_ACCOUNT);
  static final BigInteger GWEI = BigInteger.TEN.pow(9);
  private static final DefaultGasProvider UNUSED = new DefaultGasProvider();
  private static final long DAY = 86_400;

  final Side a;
  final Side b;
  final CertifyingNode node;
  private final HolderChains chains;

  /** The bridge's contracts on one chain. */
  record Side(
      Chain chain,
      Path file,
      Outbox outbox,
      Inbox inbox,
      StakeRegistry registry,
      TokenBridge bridge) {
    String wrapped(Side origin, String token) throws Exception {
      return bridge.bridged(origin.chain().id, token).send();
    }

    long delivered(Side source) throws Exception {
      return inbox.stream(source.chain().id).send().component1().longValueExact();
    }

    /**
     * Returns the message id of the last entry that this chain has sent to the chain of {@code to}.
     */
    String lastMessageId(Side to) throws Exception {
      return chain.id
          + "-"
          + to.chain().id
          + "-"
          + outbox.stream(to.chain().id).send().component1();
    }
  }

  HolderBridge(HolderChains chains, boolean isReleased) throws Exception {
    this(chains, versionOf(isReleased ? 1 : 2), versionOf(isReleased ? 1 : 2), GWEI);
  }

  HolderBridge(
      HolderChains chains, ContractsVersion onA, ContractsVersion onB, BigInteger weiPerGas)
      throws Exception {
    this.chains = chains;
    this.a = deploy(chains.a, onA);
    this.b = deploy(chains.b, onB);
    connect(a, b, onA, weiPerGas);
    connect(b, a, onB, weiPerGas);
    registerToken(NATIVE);
    this.node = new CertifyingNode(a, b);
  }

  private Side deploy(Chain chain, ContractsVersion version) throws Exception {
    ChainClient client = chain.client;
    Wallet admin = Wallet.open(client, HolderChains.ADMIN);
    ChainFile file =
        ContractDeployment.predictChainFile(client, chain.anvil.rpcUrl(), admin, List.of());
    Address guardian = new Address(admin.address());
    Address outbox =
        new Address(client.deploy(admin, binary(version, Outbox.class), List.of(guardian)));
    Address inbox =
        new Address(client.deploy(admin, binary(version, Inbox.class), List.of(outbox, guardian)));
    String registry =
        client.deploy(
            admin,
            binary(version, StakeRegistry.class),
            List.of(
                outbox,
                Address.DEFAULT,
                new Uint96(1),
                new Uint64(10),
                new Uint64(10),
                new Uint64(DAY),
                new Uint64(30 * DAY),
                new Uint64(DAY)));
    String bridge =
        client.deploy(admin, binary(version, TokenBridge.class), List.of(outbox, inbox, guardian));
    Side side =
        new Side(
            chain,
            Files.writeString(chains.folder.resolve(chain.id + bridge + ".toml"), file.toToml()),
            Outbox.load(outbox.getValue(), client.web3j(), client.reader(), UNUSED),
            Inbox.load(inbox.getValue(), client.web3j(), client.reader(), UNUSED),
            StakeRegistry.load(registry, client.web3j(), client.reader(), UNUSED),
            TokenBridge.load(bridge, client.web3j(), client.reader(), UNUSED));
    chain.asAdmin(side.outbox(), side.outbox().setWriters(inbox.getValue(), registry));
    if (version.protectsHolders()) {
      chain.asAdmin(side.outbox(), side.outbox().setBridge(bridge));
    }
    new Registration(file.registry(), Wallet.open(client, HolderChains.ADMIN), VALIDATOR.address())
        .planJoin(VALIDATOR, new Endpoint("127.0.0.1", 700), BigInteger.TEN)
        .execute();
    chain.asAdmin(side.registry(), side.registry().activate(BigInteger.ONE, BigInteger.TEN));
    return side;
  }

  private static void connect(
      Side local, Side remote, ContractsVersion version, BigInteger weiPerGas) throws Exception {
    Chain chain = local.chain();
    BigInteger other = remote.chain().id;
    if (version.protectsHolders()) {
      chain.asAdmin(
          local.outbox(),
          local
              .outbox()
              .open(
                  other,
                  remote.outbox().getContractAddress(),
                  remote.inbox().getContractAddress()));
    }
    byte[] set = remote.registry().tableUpdate(BigInteger.ONE).send();
    chain.asAdmin(local.inbox(), local.inbox().addSource(other, set));
    chain.asAdmin(
        local.outbox(),
        local
            .outbox()
            .setPrice(other, weiPerGas, local.outbox().messageGasFor(BigInteger.TWO).send()));
    chain.asAdmin(
        local.bridge(), local.bridge().bindPeer(other, remote.bridge().getContractAddress()));
  }

  /** Registers a token of chain A, and its wrapped token on chain B. */
  void registerToken(String token) throws IOException {
    chains.a.asAdmin(a.bridge(), a.bridge().registerHome(token));
    chains.b.asAdmin(
        b.bridge(),
        b.bridge().registerWrapped(chains.a.id, token, "Wrapped", "W", BigInteger.valueOf(18)));
  }

  /** Returns the paths of both chain files, each preceded by the given option. */
  List<String> files(String option) {
    return List.of(option, a.file().toString(), option, b.file().toString());
  }

  /** Returns the arguments for a read-only command on this bridge, which needs no key. */
  String[] readOnlyCommand(String... command) {
    return Stream.concat(Stream.of(command), files("--chain").stream()).toArray(String[]::new);
  }

  /**
   * Runs a {@code mallard} command with this bridge's chain files and the key of the test account
   * {@link HolderChains#HOLDER}.
   */
  Result run(String line) {
    return chains.run(line, files("--chain"));
  }

  /**
   * Sends an amount from chain A through its first listed route, which must hold the native token,
   * to the holder on chain B. Returns the message id.
   */
  String sendByRoute(BigInteger wei) throws Exception {
    String listed = ChainFile.read(a.file()).applications().routes().getFirst().toHex();
    TokenRoute route = chains.a.client.load(TokenRoute::load, listed);
    String holder = Accounts.address(HolderChains.HOLDER);
    chains.a.send(
        HolderChains.OTHER,
        route,
        wei.add(route.quote(chains.b.id).send()),
        route.send(chains.b.id, holder, wei, BigInteger.ZERO, holder, BigInteger.ZERO));
    return a.lastMessageId(b);
  }

  /** Runs a command that needs no key. */
  Result read(String line) {
    return mallard(line, files("--chain"));
  }

  /** Runs {@code mallard transfer}, asserts that it succeeds, and returns the message id. */
  String transfer(String options) {
    return run("transfer " + options).succeeds().find("sent ([0-9-]+)");
  }

  /**
   * Runs {@code mallard deliver} for the given message, with the bundles that this fixture's {@link
   * CertifyingNode} serves.
   */
  Result deliver(String id) {
    return run("deliver " + id + " --node " + node.url());
  }

  /** Delivers with the validator's key, so that {@code mallard price} counts the delivery. */
  Result deliverAsValidator(String id) throws IOException {
    return chains.runWithKey(
        Accounts.keystore(chains.folder, "validator", VALIDATOR_ACCOUNT),
        "deliver " + id + " --node " + node.url(),
        files("--chain"));
  }

  @Override
  public void close() {
    node.close();
  }
}
