package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the demos that involve chains without contracts, through the command line. */
@Tag("system")
@Tag("daily")
final class EtcdDemoTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd,etcd",
        "etcd,etcd --app reconcile",
        "etcd,evm",
        "cometbft,evm --stakes 3,1/1"
      })
  void everyCheckPassesAndTheFolderIsRemoved(String chains, @TempDir Path temp) {
    Path folder = temp.resolve("network");

    mallard("demo --chains " + chains, "--dir", folder)
        .succeeds("nothing lost, nothing duplicated, order preserved");

    assertFalse(Files.exists(folder));
  }
}
