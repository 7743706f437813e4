package dev.mallard.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RemoteTablesTest {
  @TempDir private Path folder;

  private RemoteTables of(String text) throws IOException {
    return new RemoteTables(Files.writeString(folder.resolve("node.toml"), text));
  }

  @Test
  void aRemovalKeepsTheOtherTablesAndTheirComments() throws IOException {
    String first = "[[remote]] # mine\nid = 2\n";
    String last = "\n# about the network\n[net]\nport = 1\n";
    RemoteTables tables =
        of(first + "[[ remote ]]\n# gone\nid = 3\n\ncontacts = [\n  \"a:1\",\n]\n" + last);
    tables.remove(new RsmId(3));
    assertEquals(first + last, tables.text());
  }

  @Test
  void theDeprecatedSingleTableBecomesTheFirstOfSeveral() throws IOException {
    RemoteTables tables = of("[remote]\nid = 2");
    tables.add("[[remote]]\nid = 3\n");
    assertEquals("[[remote]]\nid = 2\n[[remote]]\nid = 3\n", tables.text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[\"a\", 'b']", "[\n  \"a\", # own\n  \"b\",\n]", "[\n  \"a\",\n  \"b\" # [x]\n]"})
  void aChainFileIsAddedAndRemovedInAnyLayout(String list) throws IOException {
    RemoteTables tables = of("[net]\nx = [\"c\"]\n[api]\nchain-files = " + list + "\n");
    tables.addChainFile("c");
    tables.removeChainFile(folder.resolve("b"));
    assertEquals(
        "[net]x=[\"c\"][api]chain-files=[\"a\",\"c\"]",
        tables.text().replaceAll("#.*|\\s", "").replace(",]", "]"));
    assertEquals(list.contains("#"), tables.text().contains("#"));
  }

  @Test
  void aTableThatCannotBeEditedIsLeftAlone() throws IOException {
    String text = "remote = [{ id = 2 }, { id = 3 }]\n";
    RemoteTables tables = of(text);
    assertThrows(IOException.class, () -> tables.remove(new RsmId(3)));
    assertThrows(IOException.class, () -> tables.add("[[remote]]\nid = 4\n"));
    assertEquals(text, tables.text());
  }
}
