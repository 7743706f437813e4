package dev.mallard.operations.evm.code;

import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.GatewayInstaller;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.RevertingReceiver;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.StakeTrial;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TestValidatorList;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.web3j.utils.Numeric;

/**
 * Picks the build of a contract that a chain can execute. The generated wrappers hold the build for
 * Cancun and later; the one for Istanbul is a resource beside them, with the same ABI.
 *
 * <p>It also recognizes deployed code, among the contracts of every {@link Compilation}.
 */
public final class ContractBuild {
  private static final Map<String, String> NAMES_BY_BINARY =
      Map.ofEntries(
          Map.entry(BridgedToken.BINARY, "BridgedToken"),
          Map.entry(CosmosStaking.BINARY, "CosmosStaking"),
          Map.entry(Council.BINARY, "Council"),
          Map.entry(GasPool.BINARY, "GasPool"),
          Map.entry(Gateway.BINARY, "Gateway"),
          Map.entry(GatewayInstaller.BINARY, "GatewayInstaller"),
          Map.entry(Inbox.BINARY, "Inbox"),
          Map.entry(Migrator.BINARY, "Migrator"),
          Map.entry(Outbox.BINARY, "Outbox"),
          Map.entry(QbftContractStake.BINARY, "QbftContractStake"),
          Map.entry(QbftHeaderStake.BINARY, "QbftHeaderStake"),
          Map.entry(RevertingReceiver.BINARY, "RevertingReceiver"),
          Map.entry(SharedKeys.BINARY, "SharedKeys"),
          Map.entry(SonicStake.BINARY, "SonicStake"),
          Map.entry(StakeRegistry.BINARY, "StakeRegistry"),
          Map.entry(StakeTrial.BINARY, "StakeTrial"),
          Map.entry(TestValidatorList.BINARY, "TestValidatorList"),
          Map.entry(TestToken.BINARY, "TestToken"),
          Map.entry(TokenBridge.BINARY, "TokenBridge"),
          Map.entry(TokenRoute.BINARY, "TokenRoute"));

  /** The contracts of all compilations, once they have been read. */
  private static List<CompiledContract> all = List.of();

  private ContractBuild() {}

  /**
   * Returns the creation code to deploy on the given EVM version, in hex.
   *
   * @param currentBinary a generated wrapper's {@code BINARY}; any other code is returned unchanged
   */
  public static String code(EvmVersion version, String currentBinary) throws IOException {
    String name = NAMES_BY_BINARY.get(currentBinary);
    if (name == null || version.compareTo(EvmVersion.CANCUN) >= 0) {
      return currentBinary;
    }
    try (InputStream code = open("istanbul/" + name + ".bin")) {
      return new String(code.readAllBytes(), StandardCharsets.US_ASCII).strip();
    }
  }

  /** Returns every build of the named contract, in the order of {@link Compilation#ALL}. */
  public static List<CompiledContract> known(String name) throws IOException {
    return all().stream().filter(contract -> contract.name().equals(name)).toList();
  }

  /** Returns the named contract of a compilation, or empty if that release did not have it. */
  public static Optional<CompiledContract> find(Compilation compilation, String name)
      throws IOException {
    return known(name).stream()
        .filter(contract -> contract.compilation().equals(compilation))
        .findFirst();
  }

  /**
   * Returns the builds of the named contracts that have the given runtime code, in the order of
   * {@link Compilation#ALL}. There are several if a contract did not change between releases.
   */
  public static List<DeployedCode> identify(String runtimeHex, String... names) throws IOException {
    String code = Numeric.cleanHexPrefix(runtimeHex).toLowerCase(Locale.ROOT);
    List<String> wanted = List.of(names);
    return all().stream()
        .filter(contract -> wanted.contains(contract.name()))
        .flatMap(contract -> contract.match(code).stream())
        .toList();
  }

  private static synchronized List<CompiledContract> all() throws IOException {
    if (all.isEmpty()) {
      List<CompiledContract> contracts = new ArrayList<>();
      for (Compilation compilation : Compilation.ALL) {
        contracts.addAll(compilation.readContracts());
      }
      all = List.copyOf(contracts);
    }
    return all;
  }

  static InputStream open(String resource) throws IOException {
    InputStream content = Outbox.class.getResourceAsStream(resource);
    if (content == null) {
      throw new IOException(
          "the program lacks the contract build " + resource + ": rebuild the package");
    }
    return content;
  }
}
