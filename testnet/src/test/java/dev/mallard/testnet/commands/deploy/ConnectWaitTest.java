package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code mallard connect --wait} as run by two administrators on two anvils. */
@Tag("system")
final class ConnectWaitTest {
  @ParameterizedTest
  @CsvSource({"2, 2", "1, 1", "1, 2"})
  void bothAdministratorsFinishInOneRun(int versionA, int versionB, @TempDir Path folder)
      throws Exception {
    try (SetupChain a = new SetupChain(folder, 31441, 0);
        SetupChain b = new SetupChain(folder, 31442, 1);
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      a.forgetDeployment();
      b.forgetDeployment();
      a.deploy(versionA);
      b.deploy(versionB);
      if (versionA != versionB) {
        previewAndTimeOut(a, b);
      }

      Future<String> first =
          thread.submit(
              () -> mallard(connect(a, b, a, "--timeout=180", "--hand-over")).succeeds().text());
      String second =
          versionA == 2
              ? runThroughErrors(a, b)
              : mallard(connect(a, b, b, "--timeout=180")).succeeds().text();

      for (String output : List.of(first.get(), second)) {

        assertContains(
            output,
            "validators on chain 31441",
            "validators on chain 31442",
            "The chains are connected");
        assertFalse(output.contains("Still to do") || output.contains("is not linked yet"), output);
      }
      assertContains(first.get(), "Permanent: this account gives up its role");
      assertFalse(a.chainEnd().isAdmin());
      assertEquals(
          List.of(),
          Comparison.compare(new EvmDeployment(a.deployed()), new EvmDeployment(b.deployed()))
              .stream()
              .filter(finding -> finding.severity().compareTo(Severity.WARNING) > 0)
              .toList());
    }
  }

  @Test
  void errorsThatNeedTheAdministratorAreNotRetried(@TempDir Path folder) throws Exception {
    try (SetupChain a = new SetupChain(folder, 31441, 0);
        SetupChain b = new SetupChain(folder, 31442, 1)) {
      a.deploy(2);
      b.deploy(2);
      a.send(a.registry(), a.registry().closeRegistration());
      a.advanceTime(Duration.ofMinutes(61));
      String[] command = connect(a, b, a, "--timeout=5");
      assertFailsAtOnce(without("--yes", command), "no terminal to confirm on: add --yes");
      assertFailsAtOnce(command, "is open or about to reopen");
      assertFailsAtOnce(without("--wait", command), "is open or about to reopen");
      assertFalse(a.chainEnd().hasEpoch());
    }
  }

  private static String[] without(String option, String[] command) {
    return Stream.of(command).filter(word -> !word.equals(option)).toArray(String[]::new);
  }

  private static void assertFailsAtOnce(String[] command, String reason) {
    mallard(command).fails(reason).omits("Retrying", "timed out");
  }

  /** Runs chain B's administrator with an RPC that fails between two batches, and within one. */
  private static String runThroughErrors(SetupChain a, SetupChain b) throws Exception {
    try (DialectProxy proxy = new DialectProxy(b.file().rpc())) {
      AtomicInteger sent = new AtomicInteger();
      // The RPC client itself tries each request six times.
      AtomicInteger refusals = new AtomicInteger(6);
      AtomicInteger errors = new AtomicInteger(6);
      proxy.setRules(
          List.of(call -> {
            if (call.is("eth_sendRawTransaction")) {
              sent.incrementAndGet();
            }
            if (sent.get() == 2 && call.is("eth_call") && refusals.getAndDecrement() > 0) {
              throw new DialectProxy.HttpRefusal(502, "bad gateway");
            }
            return sent.get() == 7 && call.is("eth_estimateGas") && errors.getAndDecrement() > 0
                ? DialectProxy.error(-32603, "internal error")
                : call.forward();
          }));
      Path file = b.path.resolveSibling("proxied.toml");
      Files.writeString(
          file, Files.readString(b.path).replace(b.file().rpc().toString(), proxy.url()));
      String output =
          mallard(
                  Choices.complete(
                      words(
                          "connect",
                          a.path,
                          file,
                          "--key",
                          b.key,
                          "--yes",
                          "--wait",
                          "--timeout=180")))
              .succeeds()
              .text();
      assertContains(
          output, "Retrying after an error", "done: limit returns", "done: limit arrivals");
      assertTrue(refusals.get() < 0 && errors.get() < 0, "both faults occurred");
      return output;
    }
  }

  private static void previewAndTimeOut(SetupChain a, SetupChain b) throws Exception {
    long block = a.client.latestBlock();
    mallard(connect(a, b, a, "--timeout=0")).expect(2);
    mallard(connect(a, b, a, "--timeout=604801")).expect(2);
    mallard(connect(a, b, a, "--dry-run", "--hand-over"))
        .succeeds("validators on chain 31442", "--hand-over permanently");
    assertEquals(block, a.client.latestBlock());
    mallard(connect(a, b, a, "--timeout=1", "--hand-over"))
        .fails("timed out after 1 s while waiting for the administrator of chain 31442");
  }

  private static String[] connect(SetupChain a, SetupChain b, SetupChain admin, String... options) {
    return Choices.complete(
        words(
            "connect",
            a.path.toString(),
            b.path.toString(),
            "--key",
            admin.key,
            "--yes",
            "--wait",
            options));
  }
}
