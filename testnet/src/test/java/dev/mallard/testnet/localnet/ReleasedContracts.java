package dev.mallard.testnet.localnet;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.RegistryRules;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;

/** The version 1 contracts of release 1b2c32ae, from its committed jar. */
public final class ReleasedContracts {
  private static final String JAR =
      "testnet/src/test/fixtures/1b2c32ae/contracts-abi-0.1.0-SNAPSHOT.jar";
  private static final List<Class<?>> WRAPPERS =
      List.of(Outbox.class, Inbox.class, StakeRegistry.class, TokenBridge.class);

  private ReleasedContracts() {}

  /** Deploys the first {@code count} of a planned file's four contracts, and calls none of them. */
  @SuppressWarnings("rawtypes") // as web3j's encoder takes them
  public static void deploy(
      int major, ChainFile file, ChainClient chain, Wallet admin, RegistryRules rules, int count)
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
                new Uint64(rules.table().toSeconds()),
                new Uint64(rules.evidence().toSeconds())),
            List.of(outbox, new Address(file.inbox().toHex()), guardian));
    for (int i = 0; i < count; i++) {
      chain.deploy(admin, binary(major, WRAPPERS.get(i)), arguments.get(i));
    }
  }

  /** A contract's creation code in hex: the release's for version 1, otherwise the current one. */
  public static String binary(int major, Class<?> wrapper) throws IOException {
    URL[] jar = {Checkout.find(JAR).orElseThrow().toUri().toURL()};
    try (URLClassLoader release =
        new URLClassLoader(jar, ReleasedContracts.class.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.startsWith("dev.mallard.")
                ? findClass(name)
                : super.loadClass(name, resolve);
          }
        }) {
      Class<?> chosen = major == 1 ? release.loadClass(wrapper.getName()) : wrapper;
      return (String) chosen.getField("BINARY").get(null);
    } catch (ReflectiveOperationException missing) {
      throw new IOException("no code of " + wrapper.getSimpleName(), missing);
    }
  }
}
