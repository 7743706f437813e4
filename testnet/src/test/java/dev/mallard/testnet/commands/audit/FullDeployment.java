package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.evm.validator.AuthorizedOperator;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StakeStubs;
import dev.mallard.testnet.harness.contract.StubContract;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.crypto.ContractUtils;
import org.web3j.utils.Numeric;

/**
 * A deployment with one stake adapter and a release's other contracts. It records how each was
 * created.
 */
final class FullDeployment {
  private static final Address GUARDIAN = new Address(BigInteger.valueOf(0x61));
  private static final Address OTHER = new Address(BigInteger.valueOf(0x62));

  /** The creation code with its arguments, by address. */
  final Map<String, String> creations = new HashMap<>();

  private final SetupChain chain;
  private final Compilation build;
  private final List<String> options = new ArrayList<>();

  /**
   * Deploys the contracts of a build. If the build lacks the named stake adapter, it deploys the
   * Cosmos adapter instead.
   */
  FullDeployment(SetupChain chain, Compilation build, String adapter) throws Exception {
    this.chain = chain;
    this.build = build;
    chain.plan();
    Wallet admin = chain.admin();
    Address module =
        new Address(admin.contractAt(admin.nonce().add(BigInteger.valueOf(4))).toHex());
    Address outbox = deploy("Outbox", GUARDIAN);
    Address inbox = deploy("Inbox", outbox, GUARDIAN);
    Address registry =
        deploy(
            "StakeRegistry",
            outbox,
            module,
            new Uint96(3),
            new Uint64(5),
            new Uint64(700),
            new Uint64(1_100),
            new Uint64(13_000),
            new Uint64(17_000));
    Address bridge = deploy("TokenBridge", outbox, inbox, GUARDIAN);
    if (!has(adapter)) {
      deploy("CosmosStaking");
    } else {
      addAdapter(adapter, registry);
    }
    chain.send(chain.outbox(), chain.outbox().setWriters(inbox.getValue(), registry.getValue()));
    chain.send(chain.inbox(), chain.inbox().setGuardian(OTHER.getValue()));
    chain.send(chain.inbox(), chain.inbox().setAdmin(deploy("Council", registry).getValue()));
    if (has(adapter)) {
      var validator = (StakeRegistry.Validator) chain.registry().candidates().send().getFirst();
      chain.send(chain.registry(), chain.registry().activate(BigInteger.ONE, validator.stake));
    }
    addWrappedToken();
    if (has("Gateway")) {
      addGateway(outbox);
      options.add("--contract=" + deploy("Migrator", bridge, OTHER).getValue());
    }
    if (has("TokenRoute")) {
      addApplications(outbox);
    }
  }

  /** Runs {@code mallard sources}, and returns the folders that it wrote, by address. */
  Map<String, Path> export(Path out) throws IOException {
    mallard("sources", chain.path, "--out=" + out, options).succeeds();
    Map<String, Path> folders = new HashMap<>();
    try (Stream<Path> all = Files.list(out.resolve(chain.id.toString()))) {
      all.forEach(folder -> folders.put(folder.getFileName().toString().split("-", 2)[1], folder));
    }
    assertEquals(creations.keySet(), folders.keySet());
    return folders;
  }

  private void addAdapter(String name, Address registry) throws Exception {
    String validator = chain.admin().address();
    Address address;
    if (name.equals("SonicStake")) {
      StakeStubs.installSonic(chain, Duration.ofDays(21));
      StubContract sfc = new StubContract(chain.rpc, StakeStubs.SFC);
      sfc.answer("getValidatorID", new Address(validator), BigInteger.ONE);
      sfc.answer(
          "getValidator",
          new Uint256(1),
          BigInteger.ZERO,
          Accounts.tokens(60),
          Numeric.toBigInt(validator));
      address = deploy(name, registry);
    } else {
      StubContract.install(chain.rpc, StakeStubs.STUB)
          .answer(
              "getValidators", BigInteger.valueOf(32), BigInteger.ONE, Numeric.toBigInt(validator));
      address = deploy(name, registry, new Address(StakeStubs.STUB.toHex()));
    }
    Wallet wallet = chain.admin();
    BridgeAddress key = chain.validator.address();
    var operator =
        AuthorizedOperator.resolve(chain.file().registry(), wallet, key, Optional.empty());
    Unrecorded.run(
        new Registration(chain.file().registry(), operator, key)
            .planJoin(chain.validator, chain.endpoint(), BigInteger.ZERO)
            .remaining());
    creations.put(
        chain.client.load(SonicStake::load, address.getValue()).accountOf(validator).send(),
        creation("ValidatorAccount"));
  }

  private void addWrappedToken() throws Exception {
    TokenBridge bridge = chain.bridge();
    chain.send(
        bridge,
        bridge.registerWrapped(BigInteger.TWO, OTHER.getValue(), "Token", "T", BigInteger.TEN));
    creations.put(
        bridge.bridged(BigInteger.TWO, OTHER.getValue()).send(), creation("BridgedToken"));
  }

  private void addGateway(Address outbox) throws IOException {
    String creation = creation("Gateway", outbox, OTHER);
    byte[] code = Numeric.hexStringToByteArray(creation);
    Address installer = deploy("GatewayInstaller", new DynamicBytes(code));
    BridgeAddress gateway =
        BridgeAddress.fromHex(
            ContractUtils.generateCreate2ContractAddress(installer.getValue(), new byte[32], code));
    creations.put(gateway.toHex(), creation);
    Files.writeString(chain.path, chain.file().withGateway(gateway).toToml());
  }

  /**
   * Deploys a gas pool, and a token route that creates its own token, and lists both in the chain
   * file.
   */
  private void addApplications(Address outbox) throws IOException {
    var custody =
        new TokenRoute.Custody(
            BigInteger.valueOf(RouteMode.ERC7802.code()),
            BridgeAddress.ZERO.toHex(),
            BigInteger.TEN,
            "Routed",
            "RT");
    Address verifier = new Address(BigInteger.valueOf(0x63));
    BridgeAddress route =
        BridgeAddress.fromHex(
            deploy("TokenRoute", outbox, OTHER, GUARDIAN, verifier, custody, Address.DEFAULT)
                .getValue());
    creations.put(
        RouteContract.createdToken(route).toHex(),
        creation("RouteToken", new Utf8String("Routed"), new Utf8String("RT"), new Uint8(10)));
    BridgeAddress pool = BridgeAddress.fromHex(deploy("GasPool", outbox, OTHER).getValue());
    ChainFile file = chain.file();
    file.with(file.applications().withRoute(route).withGasPool(pool)).write(chain.path);
  }

  private boolean has(String name) throws IOException {
    return ContractBuild.find(build, name).isPresent();
  }

  private String creation(String name, Type<?>... arguments) throws IOException {
    return ContractBuild.find(build, name).orElseThrow().creation()
        + FunctionEncoder.encodeConstructor(List.of(arguments));
  }

  private Address deploy(String name, Type<?>... arguments) throws IOException {
    String creation = creation(name, arguments);
    String address = chain.client.deploy(chain.admin(), creation, List.of());
    creations.put(address, creation);
    return new Address(address);
  }
}
