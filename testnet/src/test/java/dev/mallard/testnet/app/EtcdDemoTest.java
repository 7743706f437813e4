package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mallard.testnet.localnet.GoProgram;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demos with etcd, as people run them; where Go is found. */
final class EtcdDemoTest {
  @ParameterizedTest
  @ValueSource(strings = {"etcd,etcd", "etcd,evm"})
  void everyCheckHoldsAndNothingIsLeft(String chains, @TempDir Path temp) {
    assumeTrue(GoProgram.canBuild(), "no Go");
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    Path folder = temp.resolve("network");
    int code =
        MallardTestnet.commandLine()
            .setOut(out)
            .setErr(out)
            .execute("demo", "--chains", chains, "--dir", folder.toString());
    assertEquals(0, code, said::toString);
    assertTrue(said.toString().contains("nothing lost, nothing twice, order kept"), said::toString);
    assertFalse(Files.exists(folder));
  }
}
