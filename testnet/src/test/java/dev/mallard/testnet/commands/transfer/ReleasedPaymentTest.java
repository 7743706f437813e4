package dev.mallard.testnet.commands.transfer;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.cli.SendingCommand;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/** Tests that a payment which the newest release has left pending is finished, and paid once. */
@Tag("system")
final class ReleasedPaymentTest {
  private static final String PAYEE = "0x" + "5a".repeat(20);

  @Test
  void aPaymentInterruptedBeforeAnUpgradeIsSentAgainFromItsRecord(@TempDir Path temp)
      throws IOException {
    ReleasedProgram.NEWEST.ensureBuilt();
    try (SetupChain chain = new SetupChain(temp, 31451, 0)) {
      String state = "-D" + SendingCommand.STATE_PROPERTY + "=" + temp.resolve("state");
      String[] pay = {
        "key",
        "send",
        PAYEE,
        "--amount=1",
        "--rpc=" + chain.rpcUrl(),
        "--key=" + chain.key,
        "--idempotency-key=order-1",
        "--yes"
      };
      List<String> released = new ArrayList<>(ReleasedProgram.NEWEST.command(pay));
      released.add(1, state);
      List<String> current = JavaCommand.shippedJvm(temp);
      current.addAll(List.of(state, "-XX:TieredStopAtLevel=1", JavaCommand.INSTALLED));
      current.addAll(List.of(pay));

      chain.rpc.order("evm_setIntervalMining", 0);
      chain.rpc.order("evm_setAutomine", false);
      try (ChildProcess first =
          ChildProcess.start("payment", released, temp, temp.resolve("log"))) {
        waitForProcess(
            first::logTail, Duration.ofMinutes(2), () -> received(chain, "pending").signum() > 0);
        first.killNow();
      }
      chain.rpc.order("anvil_dropAllTransactions");
      chain.rpc.order("evm_setAutomine", true);
      assertEquals(BigInteger.ZERO, received(chain, "latest"));

      String output = CommandResult.run(current).orThrow();
      assertEquals(BigInteger.TEN.pow(18), received(chain, "latest"), output);
      output = CommandResult.run(released).orThrow();
      assertEquals(
          BigInteger.TEN.pow(18), received(chain, "latest"), "after a rollback: " + output);
    }
  }

  private static BigInteger received(SetupChain chain, String block) throws IOException {
    return Numeric.decodeQuantity(chain.rpc.ask("eth_getBalance", PAYEE, block));
  }
}
