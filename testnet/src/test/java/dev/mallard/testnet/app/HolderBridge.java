package dev.mallard.testnet.app;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.ContractDeployment;
import dev.mallard.evm.validator.Registration;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.app.HolderChains.Chain;
import dev.mallard.testnet.app.HolderChains.Result;
import dev.mallard.testnet.localnet.ReleasedContracts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * A bridge between {@link HolderChains}, with current contracts or those of release 1b2c32ae. It
 * has one validator a chain, and nothing is delivered unless a test does it.
 */
final class HolderBridge implements AutoCloseable {
  static final String NATIVE = BridgeAddress.ZERO.toHex();
  static final BridgeKey VALIDATOR = BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(5));
  private static final DefaultGasProvider UNUSED = new DefaultGasProvider();
  private static final long DAY = 86_400;

  final Side a;
  final Side b;
  final CertifyingNode node;
  private final HolderChains chains;
  private final boolean isReleased;

  /** Its contracts on one chain. */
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

    /** The ID of its last entry. */
    String last(Side to) throws Exception {
      return chain.id
          + "-"
          + to.chain().id
          + "-"
          + outbox.stream(to.chain().id).send().component1();
    }
  }

  HolderBridge(HolderChains chains, boolean isReleased) throws Exception {
    this.chains = chains;
    this.isReleased = isReleased;
    this.a = deploy(chains.a);
    this.b = deploy(chains.b);
    connect(a, b);
    connect(b, a);
    carry(NATIVE);
    this.node = new CertifyingNode(a, b);
  }

  private Side deploy(Chain chain) throws Exception {
    ChainClient client = chain.client;
    Wallet admin = Wallet.open(client, HolderChains.ADMIN);
    ChainFile file = ContractDeployment.plan(client, chain.anvil.rpcUrl(), admin, List.of());
    Address guardian = new Address(admin.address());
    Address outbox = new Address(client.deploy(admin, binary(Outbox.class), List.of(guardian)));
    Address inbox =
        new Address(client.deploy(admin, binary(Inbox.class), List.of(outbox, guardian)));
    String registry =
        client.deploy(
            admin,
            binary(StakeRegistry.class),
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
        client.deploy(admin, binary(TokenBridge.class), List.of(outbox, inbox, guardian));
    Side side =
        new Side(
            chain,
            Files.writeString(chains.folder.resolve(chain.id + bridge + ".toml"), file.toToml()),
            Outbox.load(outbox.getValue(), client.web3j(), client.reader(), UNUSED),
            Inbox.load(inbox.getValue(), client.web3j(), client.reader(), UNUSED),
            StakeRegistry.load(registry, client.web3j(), client.reader(), UNUSED),
            TokenBridge.load(bridge, client.web3j(), client.reader(), UNUSED));
    chain.asAdmin(side.outbox(), side.outbox().setWriters(inbox.getValue(), registry));
    if (!isReleased) {
      chain.asAdmin(side.outbox(), side.outbox().setBridge(bridge));
    }
    new Registration(file.registry(), Wallet.open(client, HolderChains.ADMIN), VALIDATOR.address())
        .joining(VALIDATOR, new Endpoint("127.0.0.1", 700), BigInteger.TEN)
        .carryOut(step -> {});
    chain.asAdmin(side.registry(), side.registry().activate(BigInteger.ONE, BigInteger.TEN));
    return side;
  }

  private String binary(Class<?> wrapper) throws Exception {
    return ReleasedContracts.binary(isReleased ? 1 : 2, wrapper);
  }

  private void connect(Side here, Side there) throws Exception {
    Chain chain = here.chain();
    BigInteger other = there.chain().id;
    if (!isReleased) {
      chain.asAdmin(
          here.outbox(),
          here.outbox()
              .open(
                  other, there.outbox().getContractAddress(), there.inbox().getContractAddress()));
    }
    byte[] set = there.registry().tableUpdate(BigInteger.ONE).send();
    chain.asAdmin(here.inbox(), here.inbox().addSource(other, set));
    chain.asAdmin(
        here.outbox(),
        here.outbox()
            .setPrice(
                other, BigInteger.TEN.pow(9), here.outbox().messageGasFor(BigInteger.TWO).send()));
    chain.asAdmin(
        here.bridge(), here.bridge().bindPeer(other, there.bridge().getContractAddress()));
  }

  /** Registers a token of chain A. */
  void carry(String token) throws IOException {
    chains.a.asAdmin(a.bridge(), a.bridge().registerHome(token));
    chains.b.asAdmin(
        b.bridge(),
        b.bridge().registerWrapped(chains.a.id, token, "Wrapped", "W", BigInteger.valueOf(18)));
  }

  /** Both chain files, each after an option. */
  List<String> files(String option) {
    return List.of(option, a.file().toString(), option, b.file().toString());
  }

  /** Runs a command on this bridge as the holder. */
  Result run(String line) {
    return chains.run(line, files("--chain"));
  }

  /** {@code mallard transfer}; the ID. */
  String transfer(String options) {
    return run("transfer " + options).is(0).find("sent ([0-9-]+)");
  }

  /** {@code mallard deliver} with this bridge's node. */
  Result deliver(String id) {
    return run("deliver " + id + " --node " + node.url());
  }

  @Override
  public void close() {
    node.close();
  }
}
