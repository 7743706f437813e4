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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;

/**
 * Deploys released versions of the contracts from jars in the test fixtures: version 1 (release
 * 0.1.0), 2.0 (release 0.2.0) and 2.1 (release 0.3.0). It can also deploy the current version.
 */
public final class ReleasedContracts {
  /** The contracts version that release 0.2.0 deploys. */
  public static final ContractsVersion VERSION_2_0 = new ContractsVersion(2, 0);

  /** The contracts version that release 0.3.0 deploys. */
  public static final ContractsVersion VERSION_2_1 = new ContractsVersion(2, 1);

  private static final Map<ContractsVersion, String> JARS =
      Map.of(
          ContractsVersion.UNVERSIONED,
          "1b2c32ae/contracts-abi-0.1.0-SNAPSHOT.jar",
          VERSION_2_0,
          "46f7d67f/contracts-abi-0.2.0.jar",
          VERSION_2_1,
          "01c387d3/contracts-abi-0.3.0.jar");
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
    URL[] jar = version.isOutdated() ? new URL[] {jarOf(version).toUri().toURL()} : new URL[0];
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
    try (JarFile jar = new JarFile(jarOf(version).toFile())) {
      JarEntry entry = jar.getJarEntry("dev/mallard/contracts/" + name);
      if (entry == null) {
        throw new IOException(jar.getName() + " lacks " + name);
      }
      return new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static Path jarOf(ContractsVersion version) throws IOException {
    String jar = Objects.requireNonNull(JARS.get(version), "no release has contracts " + version);
    return Checkout.find("testnet/src/test/fixtures/" + jar).orElseThrow();
  }

  /** Returns version 1 if {@code major} is 1, and the current version otherwise. */
  public static ContractsVersion versionOf(int major) {
    return major == 1 ? ContractsVersion.UNVERSIONED : ContractsVersion.CURRENT;
  }
}
