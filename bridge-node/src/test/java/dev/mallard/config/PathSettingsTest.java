package dev.mallard.config;

import static dev.mallard.config.ConfigFolder.validConfig;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests path settings that contain shell syntax. The tests neither read nor write in the real home
 * folder.
 */
final class PathSettingsTest {
  private static final Path HOME = Path.of(System.getProperty("user.home"));

  @TempDir private Path folder = Path.of("");

  private ConfigResult withData(String value) throws IOException {
    return new ConfigFolder(folder).with("data-folder", "data-folder = \"" + value + '"').read();
  }

  private static List<String> warnings(ConfigResult reading) {
    return ((ConfigResult.Valid) reading).warnings();
  }

  @Test
  void aLeadingTildeIsTheHomeFolder() throws IOException {
    assertEquals(HOME.resolve("x"), validConfig(withData("~/x")).dataFolder());
    assertEquals(HOME.resolve("x"), validConfig(withData("~//x")).dataFolder());
    assertEquals(HOME, validConfig(withData("~")).dataFolder());
    assertEquals(folder.resolve("~/x"), validConfig(withData("./~/x")).dataFolder());
    assertEquals(folder.resolve("a/~"), validConfig(withData("a/~")).dataFolder());
  }

  @Test
  void tildeIsExpandedInEveryPathSettingAndLayer() throws IOException {
    String prefix = "~/" + HOME.relativize(folder) + "/";
    NodeConfig config =
        validConfig(
            new ConfigFolder(folder)
                .with("keystore", "keystore = \"" + prefix + "bridge-key.json\"")
                .read(
                    Map.of("MALLARD_IDENTITY_PASSWORD_FILE", prefix + "bridge-key.password"),
                    Map.of(
                        "api.token-file", prefix + "api.token",
                        "api.chain-files", prefix + "node.toml")));
    assertEquals(
        new KeyLocation.Keystore(
            folder.resolve("bridge-key.json"), folder.resolve("bridge-key.password")),
        config.identity().key());
    assertEquals(folder.resolve("api.token"), config.api().tokenFile().orElseThrow());
    assertEquals(List.of(folder.resolve("node.toml")), config.api().chainFiles());
  }

  @Test
  void otherShellSyntaxIsTakenLiterallyWithAWarning() throws IOException {
    for (String value : List.of("~ann/x", "$HOME/x", "${HOME}/x")) {
      assertLiteral(value);
      Files.createDirectories(folder.resolve(value));
      assertLiteral(value);
    }
    assertEquals(List.of(), warnings(withData("~/x")));
  }

  private void assertLiteral(String value) throws IOException {
    ConfigResult reading = withData(value);
    assertEquals(folder.resolve(value), validConfig(reading).dataFolder());
    String warning = String.join("\n", warnings(reading));
    assertTrue(warning.contains("data-folder") && warning.contains("not expanded"), warning);
  }

  @Test
  void existingStoreAtTheLiteralPathStaysInUseWithAWarning() throws IOException {
    for (String value : List.of("~/x", "~ann/x", "$HOME/x")) {
      Files.createDirectories(folder.resolve(value).resolve("journal"));
      ConfigResult reading = withData(value);
      assertEquals(folder.resolve(value), validConfig(reading).dataFolder());
      String warning = String.join("\n", warnings(reading));
      assertTrue(
          warning.startsWith("data-folder is taken literally, because " + folder.resolve(value)),
          warning);
      assertEquals(List.of(), warnings(withData("./" + value)));
    }
  }

  @Test
  void emptyFolderAtTheLiteralPathIsIgnored() throws IOException {
    Files.createDirectories(folder.resolve("~/x"));
    assertEquals(HOME.resolve("x"), validConfig(withData("~/x")).dataFolder());
  }
}
