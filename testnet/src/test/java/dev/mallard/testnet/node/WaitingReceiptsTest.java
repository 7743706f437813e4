package dev.mallard.testnet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.rest.follow.MessageFollower;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the gas that is saved when chain A's nodes delay the delivery of receipts for their
 * transfers to chain B by up to an hour.
 */
@Tag("system")
final class WaitingReceiptsTest {
  private static final long A = 7_111;
  private static final long B = 7_112;
  private static final int TRANSFERS = 8;

  /** The goal for the gas of delivery and receipt, averaged over the transfers. */
  private static final long GAS_MAX = 145_000;

  /** The number of validators of each chain, on which the gas depends. */
  private static final int VALIDATORS = Integer.getInteger("mallard.validators", 1);

  @AutoClose private ChainNetwork network;
  private final List<ValidatorNode> onA = new ArrayList<>();
  private final List<ValidatorNode> onB = new ArrayList<>();

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    network = new ChainNetwork(folder);
    network.deploy(A, B);
  }

  private void connect(int validatorsOfA, int validatorsOfB) throws IOException {
    while (onA.size() < validatorsOfA) {
      onA.add(network.join(A, B));
    }
    while (onB.size() < validatorsOfB) {
      onB.add(network.join(B, A));
    }
    network.connect(A, B);
  }

  private static void startWaiting(ValidatorNode node) throws Exception {
    Files.writeString(
        node.config(), "[delivery]\nreceipt-wait-seconds = 3600\n", StandardOpenOption.APPEND);
    node.start();
  }

  @Test
  void receiptsShareOneDeliveryAndNobodyWaitsForThem() throws Exception {
    connect(VALIDATORS, VALIDATORS);
    for (int i = 0; i < VALIDATORS; i++) {
      startWaiting(onA.get(i));
      onB.get(i).start();
    }
    ValidatorNode a = onA.getFirst();
    ValidatorNode b = onB.getFirst();
    // Any entry other than a receipt makes the nodes deliver the waiting receipts. These first
    // transfers also pay for the first writes to the contracts' storage, before the measurement.
    String first = network.transfer(A, B, 1);
    b.awaitStatus(first, "delivered");
    a.awaitStatus(network.transfer(B, A, 1), "delivered");
    awaitReceipt(b, first);
    awaitReceipt(a, B + "-" + A + "-2");
    long gasBefore = network.deliveryGas(A) + network.deliveryGas(B);

    String last = "";
    for (int i = 0; i < TRANSFERS; i++) {
      last = network.transfer(A, B, 1);
      b.awaitStatus(last, "delivered");
    }
    for (ValidatorNode node : List.of(a, b)) {
      var paid =
          MessageFollower.of(List.of("http://127.0.0.1:" + node.apiPort)).outcome(last, _ -> {});
      assertEquals("delivered", paid.getStatus().getValue());
      assertFalse(paid.getIsFinal());
    }
    a.await(
        "eight receipts to wait",
        () -> {
          var incoming = a.view().status().destinations().getFirst();
          return incoming.held() - incoming.executed() == TRANSFERS;
        });
    a.await(
        "no stream to count as waiting",
        () -> a.view().waits().stream().allMatch(wait -> wait.oldestMillis() == 0));

    // A restart also makes the nodes deliver the waiting receipts, and adds no entry to the
    // measured gas.
    for (ValidatorNode node : onA) {
      node.stop();
      node.start();
    }
    awaitReceipt(a, last);
    long gas = (network.deliveryGas(A) + network.deliveryGas(B) - gasBefore) / TRANSFERS;
    IO.println("gas of delivery and receipt for each transfer: " + gas);
    assertTrue(gas <= GAS_MAX, () -> gas + " gas");
  }

  @Test
  @Tag("daily")
  void aReleasedNodeDeliversTheReceiptsThatOthersLetWait() throws Exception {
    ReleasedProgram.NEWEST.ensureBuilt();
    connect(2, 1);
    startWaiting(onA.getFirst());
    onA.getLast().startReleased(ReleasedProgram.NEWEST);
    onB.getFirst().startReleased(ReleasedProgram.NEWEST);
    for (int i = 0; i < 2; i++) {
      awaitReceipt(onA.getFirst(), network.transfer(A, B, 1));
    }
    assertEquals(0, onA.getFirst().view().status().destinations().getFirst().submitted());
  }

  private static void awaitReceipt(ValidatorNode node, String message) {
    node.await(
        "the receipt of " + message,
        () -> node.get("/v1/messages/" + message).path("state").asString().equals("receipt"));
  }
}
