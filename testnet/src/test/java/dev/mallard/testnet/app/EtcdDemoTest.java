package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    Path folder = temp.resolve("network");
    List<String> arguments =
        new ArrayList<>(List.of("demo", "--dir", folder.toString(), "--chains"));
    arguments.addAll(List.of(chains.split(" ", -1)));
    int code =
        MallardTestnet.commandLine()
            .setOut(out)
            .setErr(out)
            .execute(arguments.toArray(String[]::new));
    assertEquals(0, code, output::toString);
    assertTrue(
        output.toString().contains("nothing lost, nothing duplicated, order preserved"),
        output::toString);
    assertFalse(Files.exists(folder));
  }
}
