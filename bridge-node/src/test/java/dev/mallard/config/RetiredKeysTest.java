package dev.mallard.config;

import static dev.mallard.config.ConfigFolder.errors;
import static dev.mallard.config.ConfigFolder.validConfig;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetiredKeysTest {
  private ConfigFolder old;

  @BeforeEach
  void copyTheReleasedFiles(@TempDir Path folder) throws IOException {
    old = new ConfigFolder(folder);
    for (String name : List.of("node.toml", "remote-validators.toml")) {
      old.write(name, Files.readString(Path.of("src/test/fixtures/863a9a30", name)));
    }
  }

  @Test
  void theOldFileIsAcceptedWithAWarningForEachRetiredSetting() throws IOException {
    ConfigResult reading = old.with("# payout", "payout = \"0x01\"").read();
    assertEquals(
        Map.of(new RsmId(31338), new RsmId(0xb02).asAddress()),
        validConfig(reading).remoteInboxes());
    assertEquals("[127.0.0.1:7101, 127.0.0.1:7102]", contacts(reading));
    assertEquals(
        List.of(
            "identity.payout",
            "identity.tls-keystore",
            "identity.tls-password-file",
            "[remote]",
            "remote.validators-file"),
        warnings(reading).stream()
            .map(warning -> warning.substring(0, warning.indexOf(" (line ")))
            .toList());
  }

  @Test
  void variablesAndFlagsOverrideTheSingleRemoteAndShowNoValue() {
    ConfigResult reading =
        old.read(
            Map.of("MALLARD_REMOTE_ID", "5", "MALLARD_IDENTITY_TLS_PASSWORD_FILE", "hunter2"),
            Map.of("remote.contacts", "127.0.0.1:9", "remote.validators-file", "absent"));
    assertEquals(new RsmId(5), validConfig(reading).remotes().getFirst().id());
    assertEquals("[127.0.0.1:9]", contacts(reading));
    String warnings = warnings(reading).toString();
    assertTrue(
        warnings.contains("MALLARD_IDENTITY_TLS_PASSWORD_FILE") && !warnings.contains("hunter2"),
        warnings);
  }

  @Test
  void aListOfRemotesIsStillSetOnlyInTheFile() throws IOException {
    old.with("[remote]", "[[remote]]");
    assertEquals("[127.0.0.1:7101, 127.0.0.1:7102]", contacts(old.read()));
    assertEquals(
        2,
        errors(old.read(Map.of("MALLARD_REMOTE_ID", "5"), Map.of("remote.validators-file", "x")))
            .size());
  }

  @Test
  void aValidatorsFileWithoutEndpointsIsAnError() throws IOException {
    for (String text :
        List.of("", "[[", "validator = [1]", "[[validator]]\nendpoint = \"no port\"")) {
      old.write("remote-validators.toml", text);
      assertTrue(errors(old.read()).getFirst().contains("remote.validators-file"), text);
    }
  }

  private static String contacts(ConfigResult reading) {
    return validConfig(reading).remotes().getFirst().contacts().toString();
  }

  private static List<String> warnings(ConfigResult reading) {
    return assertInstanceOf(ConfigResult.Valid.class, reading).warnings();
  }
}
