package dev.mallard.testnet.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.process.Parallel;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends one transfer of a chain's native token after another. Each has its own recipient and
 * amount, so the recipients' balances show a transfer that was lost or paid twice.
 */
final class Traffic implements AutoCloseable {
  private final DeployedChain source;
  private final DeployedChain destination;
  private final AtomicInteger sent = new AtomicInteger();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<?> sending;
  private volatile boolean isStopped;

  Traffic(DeployedChain source, DeployedChain destination) {
    this.source = source;
    this.destination = destination;
    this.sending =
        thread.submit(() -> {
          sendUntilStopped(source, destination.file());
          return null;
        });
  }

  private void sendUntilStopped(DeployedChain from, ChainFile to) throws IOException {
    WritableChain user =
        new WritableChain(from.file(), from.chain(), Wallet.open(from.chain(), BridgeSide.USER));
    for (int index = 0; !isStopped; index = sent.incrementAndGet()) {
      TransferRequest request =
          TransferRequest.of(user.id(), to.id(), BridgeAddress.ZERO, amount(index))
              .withSender(AccountAddress.of(BridgeAddress.fromHex(user.wallet().address())))
              .withRecipient(AccountAddress.of(recipient(index)));
      TokenSender sender = new TokenSender(user);
      Unrecorded.run(sender.from(user.wallet()).transfer(sender.plan(request, to), _ -> {}));
    }
  }

  private static BigInteger amount(int index) {
    return BigInteger.valueOf(1_000_000_000L + index);
  }

  private static BridgeAddress recipient(int index) {
    return BridgeAddress.fromHex(String.format(Locale.ROOT, "0xabcd%036x", index));
  }

  /** Returns the number of mined transfers. It fails if a transfer could not be sent. */
  int sent() {
    if (sending.state() == Future.State.FAILED) {
      throw new AssertionError("a transfer could not be sent", sending.exceptionNow());
    }
    return sent.get();
  }

  /** Returns whether a transfer's recipient has been paid. */
  boolean hasArrived(int index) throws IOException {
    return received(index).signum() > 0;
  }

  private BigInteger received(int index) throws IOException {
    BridgeAddress wrapped = destination.wrapped(source.number(), BridgeAddress.ZERO).orElseThrow();
    return destination.balance(wrapped, recipient(index));
  }

  /** Stops sending, and waits until the last transfer is mined. */
  void stop() throws IOException {
    isStopped = true;
    var _ = Parallel.result(sending);
  }

  /** Asserts that each recipient has exactly its amount, and returns the sum. */
  BigInteger assertEachArrivedOnce() throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (int index = 0; index < sent(); index++) {
      assertEquals(amount(index), received(index), "transfer " + index + " from " + source.id());
      sum = sum.add(amount(index));
    }
    return sum;
  }

  @Override
  public void close() {
    isStopped = true;
    thread.close();
  }
}
