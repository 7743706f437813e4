package dev.mallard.testnet.harness;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.testnet.harness.process.Checkout;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;

/**
 * Deploys released versions of the contracts from their bytecode in the test fixtures: version 1
 * (release 0.1.0), 2.0 (release 0.2.0) and 2.1 (release 0.3.0). It can also deploy the current
 * version.
 */
public final class ReleasedContracts {
  /** The contracts version that release 0.2.0 deploys. */
  public static final ContractsVersion VERSION_2_0 = new ContractsVersion(2, 0);

  /** The contracts version that release 0.3.0 deploys. */
  public static final ContractsVersion VERSION_2_1 = new ContractsVersion(2, 1);

  private static final Map<ContractsVersion, String> RELEASES =
      Map.of(ContractsVersion.UNVERSIONED, "0.1.0", VERSION_2_0, "0.2.0", VERSION_2_1, "0.3.0");
  private static final List<Class<?>> WRAPPERS =
      List.of(Outbox.class, Inbox.class, StakeRegistry.class, TokenBridge.class);

  private ReleasedContracts() {}

  /**
   * Deploys the first {@code count} of Outbox, Inbox, StakeRegistry and TokenBridge, without
   * configuring them.
   *
   * @param major 1 for the contracts of the first release; any other value for the current
   *     contracts
   * @param file a chain file with the addresses that the contracts will get
   */
  public static void deploy(
      int major, ChainFile file, ChainClient chain, Wallet admin, RegistryRules rules, int count)
      throws IOException {
    deploy(versionOf(major), file, chain, admin, rules, count);
  }

  /**
   * Deploys the first {@code count} of Outbox, Inbox, StakeRegistry and TokenBridge in the given
   * version, without configuring them.
   *
   * @param file a chain file with the addresses that the contracts will get
   */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  public static void deploy(
      ContractsVersion version,
      ChainFile file,
      ChainClient chain,
      Wallet admin,
      RegistryRules rules,
      int count)
      throws IOException {
    Address guardian = new Address(admin.address());
    Address outbox = new Address(file.outbox().toHex());
    List<List<Type>> arguments =
        List.of(
            List.of(guardian),
            List.of(outbox, guardian),
            List.of(
                outbox,
                Address.DEFAULT,
                new Uint96(rules.bondMin()),
                new Uint64(rules.validatorsMax()),
                new Uint64(rules.epochMin().toSeconds()),
                new Uint64(rules.epochMax().toSeconds()),
                new Uint64(rules.trustingPeriod().toSeconds()),
                new Uint64(rules.evidencePeriod().toSeconds())),
            List.of(outbox, new Address(file.inbox().toHex()), guardian));
    for (int i = 0; i < count; i++) {
      chain.deploy(admin, binary(version, WRAPPERS.get(i)), arguments.get(i));
    }
  }

  /**
   * Returns a contract's creation code in hex: the released code for version 1, otherwise the
   * current code.
   */
  public static String binary(int major, Class<?> wrapper) throws IOException {
    return binary(versionOf(major), wrapper);
  }

  /** Returns a contract's creation code in hex, for a released version or the current one. */
  public static String binary(ContractsVersion version, Class<?> wrapper) throws IOException {
    if (version.isOutdated()) {
      return resource(version, "prague/" + wrapper.getSimpleName() + ".bin");
    }
    try {
      return (String) wrapper.getField("BINARY").get(null);
    } catch (ReflectiveOperationException missing) {
      throw new IOException("no code of " + wrapper.getSimpleName(), missing);
    }
  }

  /** Returns a contract's creation code in hex, from the Istanbul build of a released version. */
  public static String istanbulBinary(ContractsVersion version, Class<?> wrapper)
      throws IOException {
    return resource(version, "istanbul/" + wrapper.getSimpleName() + ".bin");
  }

  /**
   * Returns the JSON text of a file with Algorand programs of release 0.3.0.
   *
   * @param name for example {@code Outbox.arc56.json} or {@code logic-signatures.json}
   */
  public static String algorandFile(String name) throws IOException {
    return resource(VERSION_2_1, "algorand/" + name);
  }

  private static String resource(ContractsVersion version, String name) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(fixture(version))) {
      return Files.readString(zip.getPath(name));
    }
  }

  /** Returns the archive with the bytecode of a released version. */
  public static Path fixture(ContractsVersion version) {
    String release =
        Objects.requireNonNull(RELEASES.get(version), "no release has contracts " + version);
    return Checkout.find("testnet/src/test/fixtures/contracts-" + release + ".zip").orElseThrow();
  }

  /** Returns version 1 if {@code major} is 1, and the current version otherwise. */
  public static ContractsVersion versionOf(int major) {
    return major == 1 ? ContractsVersion.UNVERSIONED : ContractsVersion.CURRENT;
  }
}
