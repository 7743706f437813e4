package dev.mallard.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigUpdateTest {
  private static final String GENERATED =
      "[chain]\nrpc-urls = [\"http://secret\"]\n[net]\nendpoint = \"b:2\"\nport = 2\n";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"", "chain = 1", "[chain]\nrpc-urls = [\"a\", \"b\"]"})
  void aValueThatCannotBeReplacedSafelyIsRefused(String text) throws IOException {
    ConfigUpdate update = update(text);
    IOException refusal =
        assertThrows(IOException.class, () -> update.adopt("--rpc", "chain", "rpc-urls"));
    assertFalse(refusal.toString().contains("secret"));
    assertEquals(text, update.text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chain.rpc-urls = %s\n",
        "chain = { rpc-urls = %s }\n",
        "# Mine.\r\n[chain]\r\n  rpc-urls = %s # Local.\r\n\r\nid = 0x01\r\n"
      })
  void onlyTheValueChangesInAnyLayout(String layout) throws IOException {
    ConfigUpdate update = update(layout.replace("%s", "[\n\"a\"\n]"));
    update.adopt("--rpc", "chain", "rpc-urls");
    assertEquals(layout.replace("%s", "[\"http://secret\"]"), update.text());
  }

  @Test
  void aMissingKeyIsAddedToItsTable() throws IOException {
    ConfigUpdate update = update("[chain]\nid = 1\n");
    update.adopt("--rpc", "chain", "rpc-urls");
    assertEquals("[chain]\nid = 1\nrpc-urls = [\"http://secret\"]\n", update.text());
  }

  @Test
  void severalUrlsReplaceOneAndOnlyRaiseTheQuorum() throws IOException {
    String generated = "[chain]\nrpc-urls = [\"a\", \"b\", \"c\"]\nrpc-quorum = 2\n";
    for (int before : List.of(1, 3)) {
      Path file =
          Files.writeString(
              folder.resolve("node.toml"),
              "[chain]\nrpc-urls = [\"a\"]\nrpc-quorum = " + before + "\n");
      ConfigUpdate update = new ConfigUpdate(file, generated);
      update.adopt("--rpc", "chain", "rpc-urls");
      update.raise("--rpc", "chain", "rpc-quorum");
      assertEquals(generated.replace("2", String.valueOf(Math.max(2, before))), update.text());
    }
  }

  @Test
  void aMissingOptionalTableIsAdded() throws IOException {
    ConfigUpdate update = update("[chain]\nid = 1");
    update.adoptOptional("--port", "net", "port");
    update.adoptOptional("--endpoint", "net", "endpoint");
    assertEquals("[chain]\nid = 1\n[net]\nport = 2\nendpoint = \"b:2\"\n", update.text());
  }

  @Test
  void aListeningPortBehindNatIsKept() throws IOException {
    ConfigUpdate update = update("[net]\nendpoint = \"a:1\"\nport = 9\n");
    update.adoptEndpoint();
    assertEquals("[net]\nendpoint = \"b:2\"\nport = 9\n", update.text());
  }

  @Test
  void anEditMadeMeanwhileIsKept() throws IOException {
    ConfigUpdate update = update("[chain]\nid = 1\n");
    update.adopt("--rpc", "chain", "rpc-urls");
    Path file = Files.writeString(folder.resolve("node.toml"), "# Edited.");
    assertThrows(IOException.class, update::save);
    assertEquals("# Edited.", Files.readString(file));
  }

  private ConfigUpdate update(String text) throws IOException {
    return new ConfigUpdate(Files.writeString(folder.resolve("node.toml"), text), GENERATED);
  }
}
