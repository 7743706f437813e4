package dev.mallard.testnet.commands.token;

import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.signer.TestSafe;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests {@code mallard token arrival-gas} with an explicit amount of gas, as an administrator gives
 * it when the RPC does not announce a coming hard fork.
 */
@Tag("system")
final class ArrivalGasCommandTest {
  @AutoClose private static ChainPair chains;
  private static String admin;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    chains = new ChainPair(folder, 0);
    admin = Accounts.keystore(folder, "admin", ADMIN);
  }

  static List<ContractsVersion> released() {
    return List.of(
        ContractsVersion.UNVERSIONED, ReleasedContracts.VERSION_2_0, ReleasedContracts.VERSION_2_1);
  }

  @ParameterizedTest
  @MethodSource("released")
  void setsTheGasOnReleasedContractsOnce(ContractsVersion version) throws Exception {
    try (TestBridge bridge = chains.newBridge(version, version)) {
      asAdmin(bridge, "token arrival-gas 600000 --to 72").succeeds();
      BigInteger nonce = chains.a.nonce(ADMIN);
      asAdmin(bridge, "token arrival-gas 600000 --to 72").succeeds();
      asAdmin(bridge, "token arrival-gas").succeeds();

      assertEquals(nonce, chains.a.nonce(ADMIN));
      assertEquals(List.of(600_000, 150_000), gas(bridge));
    }
  }

  @Test
  void refusesBadInputAndExportsForASafe(@TempDir Path batches) throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      for (String bad :
          List.of("149999 --to 72", "600001 --to 72", "600000", "--to 73", "--from 72 --to 72")) {
        asAdmin(bridge, "token arrival-gas " + bad).expect(2);
      }
      asAdmin(bridge, "route arrival-gas 300000").expect(2, "--to");
      String command = "token arrival-gas 600000 --to 72";
      bridge.run(command).fails();
      asAdmin(bridge, command + " --dry-run").succeeds();
      assertEquals(List.of(150_000, 150_000), gas(bridge));

      TestSafe safe = TestSafe.create(chains.a.client);
      chains.a.send(bridge.a.bridge(), bridge.a.bridge().setAdmin(safe.address));
      String export = command + " --yes --export " + batches + " --account " + safe.address;
      mallard(bridge.readOnlyCommand(export.split(" ", -1))).isUnfinished();
      try (Stream<Path> written = Files.list(batches)) {
        safe.execute(written.findFirst().orElseThrow());
      }
      assertEquals(List.of(600_000, 150_000), gas(bridge));
    }
  }

  private static Result asAdmin(TestBridge bridge, String line) {
    return chains.runWithKey(admin, line, bridge.files("--chain"));
  }

  private static List<Integer> gas(TestBridge bridge) throws Exception {
    return List.of(
        bridge.a.bridge().arrivalGas(chains.b.id).send().intValueExact(),
        bridge.b.bridge().arrivalGas(chains.a.id).send().intValueExact());
  }
}
