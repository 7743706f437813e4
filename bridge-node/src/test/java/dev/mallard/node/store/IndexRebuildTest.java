package dev.mallard.node.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.cli.common.CommandRun;
import dev.mallard.cli.node.IndexCommand;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigFolder;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code mallard index rebuild} and the history setting. */
class IndexRebuildTest {
  @TempDir Path folder;

  @Test
  void onlyTheIndexOfAStoppedNodeIsDeleted() throws Exception {
    Path data = ReleasedStores.unpack(ReleasedStores.INDEXED_BY_BUNDLE, folder.resolve("store"));
    String config = ConfigFolder.withApiPort(folder, 8_099).toString();
    String[] arguments = {
      "rebuild", "--config", config, "--set", "data-folder=" + data, "--set", "chain.id=1", "--yes"
    };
    try (BridgeStore running = ReleasedStores.open(data)) {
      assertEquals(1, CommandRun.of(new IndexCommand(), arguments).exitCode());
      assertEquals(Ranges.of(1, 3), running.messages().coverage(StoreFixtures.OUT).entries());
    }
    Map<String, FamilySize> expected = new HashMap<>(FamilySize.readAll(data));
    assertEquals(
        2,
        CommandRun.of(new IndexCommand(), Arrays.copyOf(arguments, arguments.length - 1))
            .exitCode());
    assertThrows(StoreException.class, () -> BridgeStore.clearIndex(data, StoreFixtures.IN));
    assertThrows(StoreException.class, () -> BridgeStore.clearIndex(folder, StoreFixtures.OUT));
    assertEquals(expected, FamilySize.readAll(data));

    CommandRun run = CommandRun.of(new IndexCommand(), arguments);

    assertEquals(0, run.exitCode(), run.err());
    expected.replaceAll(
        (name, size) -> name.matches("default|message.*") ? new FamilySize(0, 0) : size);
    assertEquals(expected, FamilySize.readAll(data));
    try (BridgeStore store = ReleasedStores.open(data)) {
      assertEquals(Ranges.of(1, 3), store.messages().coverage(StoreFixtures.OUT).missingEntries(3));
    }
  }

  @Test
  void theHistoryIsANumberOrAll() throws Exception {
    assertEquals(StoreLimits.defaults().messagesMax(), NodeConfig.Index.DEFAULT.history());
    assertEquals(5_000, ((ConfigResult.Valid) withHistory("5000")).config().index().history());
    assertEquals(
        StoreLimits.ALL_MESSAGES,
        ((ConfigResult.Valid) withHistory("all")).config().index().history());
    assertInstanceOf(ConfigResult.Invalid.class, withHistory("0"));
  }

  private ConfigResult withHistory(String value) throws IOException {
    return ConfigFile.read(
        ConfigFolder.withApiPort(folder, 8_099), Map.of(), Map.of("index.history", value));
  }
}
