package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.connector.EvmChain;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RpcQuorumKeyTest {

  @TempDir private Path folder;

  private ConfigResult read(String second, String line) throws IOException {
    return new ConfigFolder(folder)
        .with("rpc-urls", "rpc-urls = [\"http://one.test\", \"" + second + "\"]")
        .with("# rpc-quorum", line)
        .read();
  }

  private static int quorum(ConfigResult reading) throws IOException {
    return EvmChain.of(ConfigFolder.validConfig(reading).chain()).orElseThrow().rpcQuorum();
  }

  @Test
  void theDefaultIsOne() throws IOException {
    assertEquals(1, quorum(read("http://two.test", "")));
    assertEquals(2, quorum(read("http://two.test", "rpc-quorum = 2")));
  }

  @ParameterizedTest
  @CsvSource({
    "http://two.test, 3, at most 2",
    "http://two.test, 0, chain.rpc-quorum",
    "http://ONE.test/, 2, twice",
    "http://user:secret@one.test:80, 2, twice"
  })
  void aQuorumThatCannotProtectIsRefused(String second, int quorum, String remedy)
      throws IOException {
    ConfigResult reading = read(second, "rpc-quorum = " + quorum);
    String errors = assertInstanceOf(ConfigResult.Invalid.class, reading).errors().toString();
    assertTrue(errors.contains(remedy), errors);
  }
}
