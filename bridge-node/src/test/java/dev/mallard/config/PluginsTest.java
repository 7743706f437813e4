package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.chain.spi.LedgerProvider;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.node.provider.Ledgers;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests third-party connector and ledger providers, which are installed through the thread's
 * context class loader.
 */
final class PluginsTest {
  private static final String BUILT_IN = "algorand, cometbft, evm, ledger";

  private final ClassLoader originalLoader = Thread.currentThread().getContextClassLoader();
  @TempDir private Path folder = Path.of("");

  @AfterEach
  void uninstall() {
    Thread.currentThread().setContextClassLoader(originalLoader);
  }

  private void install(Class<?> service, String provider) throws IOException {
    Path services = Files.createDirectories(folder.resolve("jar/META-INF/services"));
    Files.writeString(services.resolve(service.getName()), provider);
    URL[] jar = {folder.resolve("jar").toUri().toURL()};
    Thread.currentThread().setContextClassLoader(new URLClassLoader(jar, originalLoader));
  }

  private String onlyError(Map<String, String> flags) throws IOException {
    List<String> found = ConfigFolder.errors(new ConfigFolder(folder).read(Map.of(), flags));
    assertEquals(1, found.size(), found::toString);
    return found.getFirst();
  }

  @Test
  void aFamilyReadsItsKeysFromAllLayersAndReportsAllErrors() throws IOException {
    install(ConnectorProvider.class, Acme.class.getName());
    ConfigFolder example = new ConfigFolder(folder).with("# family", "family = \"acme\"");
    for (String key : List.of("rpc-urls", "outbox", "inbox", "registry")) {
      example.with(key, "");
    }
    Map<String, String> wrong = Map.of("chain.shards", "0", "chain.shard", "1");
    List<String> found =
        ConfigFolder.errors(example.read(Map.of("MALLARD_CHAIN_TOKEN", "hunter2"), wrong));
    assertEquals(4, found.size(), found::toString);
    assertTrue(found.get(0).contains("did you mean chain.shards?"), found::toString);
    assertTrue(found.get(1).contains("\"acme\" has no such key"), found::toString);
    assertEquals("chain.shards (--set) = \"0\": write a number from 1 to 9", found.get(2));
    assertEquals(
        "chain.token (environment MALLARD_CHAIN_TOKEN) = (not shown): write a token", found.get(3));

    example.with("deployment-block", "shards = 2");
    NodeConfig config =
        ConfigFolder.validConfig(example.read(Map.of("MALLARD_CHAIN_TOKEN", "t-1"), Map.of()));
    assertEquals(new AcmeChain(2, "t-1"), config.chain().familyConfig());
    assertEquals(config.chain().id().asAddress(), config.chain().inbox());
  }

  @Test
  void unknownFamilyOrSchemeErrorListsTheInstalledOnes() throws IOException {
    assertTrue(onlyError(Map.of("chain.family", "acme")).endsWith("families are " + BUILT_IN));
    String message =
        assertThrows(IOException.class, () -> Ledgers.parse("db://u:hunter2@h")).toString();
    assertTrue(message.endsWith("the installed ledger schemes are file, http, https"), message);
    assertFalse(message.contains("hunter2"), message);
  }

  @Test
  void twoProvidersOfOneNameAreRefused() throws IOException {
    install(ConnectorProvider.class, SecondEvm.class.getName());
    String message = onlyError(Map.of());
    assertTrue(
        message.contains("SecondEvm both provide \"evm\"") && message.endsWith(BUILT_IN), message);
  }

  @Test
  void aMissingProviderClassIsNamed() throws IOException {
    install(ConnectorProvider.class, "org.example.Gone");
    String message = onlyError(Map.of());
    assertTrue(message.contains("org.example.Gone") && message.endsWith(BUILT_IN), message);
  }

  @Test
  void aLedgersErrorsShowNoCredentials() throws IOException {
    install(LedgerProvider.class, UrlLeakingProvider.class.getName());
    for (String url :
        List.of("db:x://u:hunter2@h/d", "db:x:u/hunter2@h", "db:x:h;PASSWORD=hunter%32;a=b")) {
      URI parsed = Ledgers.parse(url);
      IOException failed = assertThrows(IOException.class, () -> Ledgers.open(parsed));
      assertTrue(failed.getMessage().startsWith("no driver for db:x:"), failed::toString);
      assertFalse(failed.getMessage().contains("hunter"), failed::toString);
      assertNull(failed.getCause());
    }
  }

  /**
   * A connector provider for a fictitious type of chain, with two configuration keys, one of them
   * secret.
   */
  public static class Acme implements ConnectorProvider {
    @Override
    public String family() {
      return "acme";
    }

    @Override
    public Set<String> keys() {
      return Set.of("shards", "token");
    }

    @Override
    public Set<String> secretKeys() {
      return Set.of("token");
    }

    @Override
    public Optional<ConfiguredChain> configure(ChainSettings settings) {
      int shards = settings.integer("shards", 1, 9, 1);
      return settings
          .text("token", "write a token", text -> Optional.of(text).filter(t -> t.startsWith("t-")))
          .map(token -> new AcmeChain(shards, token));
    }
  }

  /** A provider whose family name collides with the built-in {@code evm}. */
  public static final class SecondEvm extends Acme {
    @Override
    public String family() {
      return "evm";
    }
  }

  private record AcmeChain(int shards, String token) implements ConfiguredChain {
    @Override
    public ChainConnector open(NodeContext node) throws IOException {
      throw new IOException("only configured");
    }

    @Override
    public ValidatorList validators(NodeContext node) throws IOException {
      throw new IOException("only configured");
    }
  }

  /** A ledger provider that quotes its URL in error messages, as database drivers do. */
  public static final class UrlLeakingProvider implements LedgerProvider {
    @Override
    public Set<String> schemes() {
      return Set.of("db");
    }

    @Override
    public Ledger open(URI url) throws IOException {
      throw new IOException(
          "no driver for " + url + ", " + url.getSchemeSpecificPart(),
          new Exception(url.toString()));
    }
  }
}
