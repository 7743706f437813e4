package dev.mallard.testnet.fork;

import static dev.mallard.testnet.harness.AlgorandTokenBridge.EVM;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.chain.Geth;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gas of transfers from Algorand to a chain that adopts Amsterdam's rules. */
@Tag("clients")
final class AlgorandArrivalGasTest {
  @Test
  void aRunningBridgeAndANewOneGiveEnoughGasForAFirstMint(@TempDir Path temp) throws Exception {
    try (Geth geth = Geth.start(temp, EVM.value(), Geth.Fork.UNSCHEDULED)) {
      long pragueMessageGas;
      try (var running =
          new AlgorandTokenBridge(Files.createDirectory(temp.resolve("running")), geth.url())) {
        pragueMessageGas = messageGas(running);
        assertEquals(150_000, arrivalGas(running));
        geth.scheduleFork();
        for (String command : new String[] {"token arrival-gas", "token add native --from 4160"}) {
          run(running, "token arrival-gas 150000 --to " + EVM);
          assertEquals(150_000, arrivalGas(running));
          run(running, command);
          assertEquals(600_000, arrivalGas(running), command);
        }
        run(running, "token arrival-gas 150000 --to " + EVM);
        mallard(running.connect()).succeeds();
        assertEquals(600_000, arrivalGas(running));

        long round = running.algod.client().status().lastRound();
        run(running, "token arrival-gas");
        mallard(running.connect()).succeeds();
        assertEquals(round, running.algod.client().status().lastRound());
      }

      geth.crossFork();
      try (var recent =
          new AlgorandTokenBridge(Files.createDirectory(temp.resolve("recent")), geth.url())) {
        assertEquals(600_000, arrivalGas(recent));
        assertEquals(pragueMessageGas + 175_840, messageGas(recent));

        recent.startNodes();
        FutureTask<String> transfer =
            new FutureTask<>(
                () -> run(recent, "transfer --from 4160 --amount 2 --wait --timeout 100").text());
        Thread.startVirtualThread(transfer);
        recent.await(transfer::isDone);
        String output = transfer.get();
        BridgeAddress holder = BridgeAddress.fromHex(recent.evm.admin().address());
        assertEquals(
            BigInteger.valueOf(2_000_000),
            recent.evm.deployed().balance(recent.wrappedErc20(0), holder),
            output);
      }
    }
  }

  private static Result run(AlgorandTokenBridge bridge, String line) {
    return mallard(bridge.command(line + " --yes --key " + bridge.evm.key)).succeeds();
  }

  private static long arrivalGas(AlgorandTokenBridge bridge) throws IOException {
    return bridge.algorand.chain.tokens().peer(EVM).orElseThrow().arrivalGas();
  }

  private static long messageGas(AlgorandTokenBridge bridge) throws IOException {
    return bridge.algorand.chain.reader().stream(EVM).orElseThrow().value().messageGas();
  }
}
