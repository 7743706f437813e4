package dev.mallard.testnet.harness.chain;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;

/** Tests the BFT chain without the bridge, with one validator that proposes every block. */
@Tag("system")
@Tag("daily")
public final class BftChainTest {
  private static final long ID = 71;
  private static final int ATTEMPTS_MAX = 10;
  private static final BigInteger GAS = BigInteger.valueOf(21_000);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path temp = Path.of("");

  public static void printProgress(String line) {
    System.out.println(line);
  }

  private static Path program() throws IOException {
    return GoProgram.ofCheckout(BftChain.PROGRAM)
        .ensureBuilt(BftChainTest::printProgress, process -> {});
  }

  /** Runs the Go tests that are kept with the chain's sources. */
  @Test
  void goTestsPass() throws IOException {
    program(); // Compiling can take minutes, and only this call prints progress.
    String sources = Checkout.find(BftChain.PROGRAM.sources()).orElseThrow().toString();
    CommandResult tests =
        CommandResult.run(List.of("go", "-C", sources, "test", "-vet=off", "./..."));
    assertTrue(tests.isSuccess(), tests::output);
  }

  /**
   * Replaces a pending transaction and queues another behind it, as a submitter does with a
   * delivery that no block includes for a while.
   */
  @Test
  void aReplacedTransactionDoesNotHaltTheChain() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    folder.create();
    List<ChildProcess> started = new ArrayList<>();
    try {
      BftChain chain =
          new BftChain(program(), new RsmId(ID), List.of(BigInteger.ONE), folder, started::add);
      chain.launch();
      chain.awaitUp();
      try (ChainClient client = ChainClient.open(ID, chain.rpcUrl().toString())) {
        Credentials sender = Wallet.testCredentials(1);
        long replaced = replaceATransaction(client, sender);
        assertEquals("", submit(client, sender, replaced + 1, 3));
        waitForProcess(
            "both transactions to be mined",
            TIMEOUT,
            () -> nonceOf(client, sender) == replaced + 2);
      }
    } finally {
      started.forEach(ChildProcess::close);
    }
  }

  /**
   * Sends a transaction, replaces it with a higher fee, and returns its nonce. If a block includes
   * the original first, tries again with the next nonce.
   */
  private static long replaceATransaction(ChainClient client, Credentials sender)
      throws IOException {
    for (long nonce = 0; nonce < ATTEMPTS_MAX; nonce++) {
      assertEquals("", submit(client, sender, nonce, 3));
      String error = submit(client, sender, nonce, 4);
      if (error.isEmpty()) {
        return nonce;
      }
      assertTrue(error.startsWith("nonce too low"), error);
    }
    throw new AssertionError("every transaction was mined before it could be replaced");
  }

  /** Sends a transfer, and returns the chain's error, or an empty string if it was accepted. */
  private static String submit(ChainClient client, Credentials sender, long nonce, long gigaWei)
      throws IOException {
    BigInteger price = BigInteger.valueOf(gigaWei).multiply(BigInteger.TEN.pow(9));
    RawTransaction transfer =
        RawTransaction.createTransaction(
            ID,
            BigInteger.valueOf(nonce),
            GAS,
            sender.getAddress(),
            BigInteger.ONE,
            "",
            price,
            price);
    String signed = Numeric.toHexString(TransactionEncoder.signMessage(transfer, sender));
    var response = client.web3j().ethSendRawTransaction(signed).send();
    return response.hasError() ? response.getError().getMessage() : "";
  }

  private static long nonceOf(ChainClient client, Credentials sender) {
    try {
      return client.nonce(sender.getAddress()).longValueExact();
    } catch (IOException unreachable) {
      return -1;
    }
  }
}
