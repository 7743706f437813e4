package dev.mallard.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class BridgeOptionsTest {
  @Test
  void explicitChainFilesDoNotUseTheLocalNetworkFolder() throws IOException {
    assertEquals(Path.of(".mallard/testnet"), options().folder());
    assertEquals(Path.of(""), options("--chain", "a.toml", "--chain", "b.toml").folder());
    assertEquals(Path.of("there"), options("--dir", "there").folder());
  }

  private static BridgeOptions options(String... arguments) {
    return CommandLine.populateCommand(new BridgeOptions(), arguments);
  }
}
