package dev.mallard.testnet.localnet;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.RegistryRules;
import dev.mallard.testnet.localnet.process.Checkout;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.jar.JarFile;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;

/**
 * Deploys released versions of the contracts from jars in the test fixtures: version 1 (commit
 * 1b2c32ae) and version 2.0 (commit 46f7d67f). It can also deploy the current version.
 */
public final class ReleasedContracts {
  /** The contracts version that release 0.2.0 deploys. */
  public static final ContractsVersion VERSION_2_0 = new ContractsVersion(2, 0);

  private static final String JAR_OF_2_0 =
      "testnet/src/test/fixtures/46f7d67f/contracts-abi-0.2.0.jar";
  private static final String JAR =
      "testnet/src/test/fixtures/1b2c32ae/contracts-abi-0.1.0-SNAPSHOT.jar";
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
    String path = version.equals(VERSION_2_0) ? JAR_OF_2_0 : JAR;
    URL[] jar = {Checkout.find(path).orElseThrow().toUri().toURL()};
    try (URLClassLoader release =
        new URLClassLoader(jar, ReleasedContracts.class.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.startsWith("dev.mallard.")
                ? findClass(name)
                : super.loadClass(name, resolve);
          }
        }) {
      Class<?> chosen = version.isOutdated() ? release.loadClass(wrapper.getName()) : wrapper;
      return (String) chosen.getField("BINARY").get(null);
    } catch (ReflectiveOperationException missing) {
      throw new IOException("no code of " + wrapper.getSimpleName(), missing);
    }
  }

  /** Returns a contract's creation code in hex, from the Istanbul build of version 2.0. */
  public static String istanbulBinaryOf20(Class<?> wrapper) throws IOException {
    String name = "dev/mallard/contracts/istanbul/" + wrapper.getSimpleName() + ".bin";
    try (JarFile jar = new JarFile(Checkout.find(JAR_OF_2_0).orElseThrow().toFile())) {
      byte[] code = jar.getInputStream(jar.getEntry(name)).readAllBytes();
      return new String(code, StandardCharsets.US_ASCII);
    }
  }

  /** Returns version 1 if {@code major} is 1, and the current version otherwise. */
  public static ContractsVersion versionOf(int major) {
    return major == 1 ? ContractsVersion.UNVERSIONED : ContractsVersion.CURRENT;
  }
}
