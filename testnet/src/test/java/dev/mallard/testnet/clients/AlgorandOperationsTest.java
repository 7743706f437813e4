package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.port.AlgorandDeployment;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs pause, resume, price and validator fees on both sides of a dev-mode algod and anvil. */
@Tag("clients")
final class AlgorandOperationsTest extends ManualBridgeTestBase {
  private static final BigInteger WEI_PER_MICRO_ALGO = BigInteger.TEN.pow(12);
  private static final BridgeAddress VALIDATOR = Accounts.key(0).address();

  private StreamBox stream() throws IOException {
    return bridge.algorand.reader().stream(EVM).orElseThrow().value();
  }

  private long balance() throws IOException {
    return algod.client().account(bridge.admin.address()).amount();
  }

  private String set(long price) {
    return "price --set --from 4160 --wei-per-gas " + price + "000000" + bridge.asAdmin;
  }

  private JsonObject direction(String options) {
    return new JsonObject(cli.run("price --json --from " + options).succeeds().text())
        .getJsonArray("directions")
        .getJsonObject(0);
  }

  @Test
  void aPauseStopsTransfersAndTheNextMustWait() throws IOException {
    ManualTokens tokens = new ManualTokens(bridge);
    AlgorandWallet user = tokens.fund(1);
    cli.run("pause --dry-run" + bridge.asAdmin).succeeds("pause all traffic");
    cli.run("pause --contract Inbox" + bridge.asAdmin).succeeds("--contract skips it");
    assertEquals(0, stream().pausedUntil());

    for (int run = 0; run < 2; run++) {
      cli.run("pause" + bridge.asAdmin).succeeds("is paused until", "is paused for chain 4160");
    }
    IOException refused =
        assertThrows(IOException.class, () -> tokens.sendToEvm(user, 0, 1, VALIDATOR));
    assertContains(refused.toString(), "paused");
    cli.run("resume" + cli.keyOptions(1)).fails("Not resumed for chain " + EVM);
    cli.run("resume --accept no-evidence" + bridge.asAdmin)
        .succeeds("is not paused.", "is not paused for chain 4160");
    tokens.sendToEvm(user, 0, 1, VALIDATOR);

    String pause = "pause --at 4160" + bridge.asAdmin;
    cli.run(pause + " --with 5").fails("not connected to chain 5");
    Instant allowed = Instant.ofEpochSecond(stream().pausedUntil()).plus(Duration.ofHours(9));
    cli.run(pause).fails("before " + allowed);
    bridge.advanceTime(Duration.ofHours(9));
    cli.run(pause).succeeds("is paused until");
    bridge.advanceTime(Duration.ofDays(7));
    cli.run("resume" + bridge.asAdmin).succeeds("There is no pause to end on chain 4160");
  }

  @Test
  void theOutboxAcceptsEachStepOfASchedule() throws IOException {
    cli.run(set(99_999)).expect(2, "give at least 100000000000");
    cli.run(set(1_000_000_000_001L)).expect(2, "more than the Outbox");
    cli.run(set(300_000) + " --message-gas 700000").expect(2, "has fixed it at 600000");
    cli.run("price --wei-per-gas 0 --from " + EVM).expect(2, "minimum transaction fees");
    cli.run(set(2_000_019)).succeeds("1 step", "2.000019 ALGO for a million gas");

    var _ = new ManualTokens(bridge);
    for (long expected : List.of(1_000_009L, 500_004L)) {
      cli.run(set(100_000)).succeeds("when step 2 is due");
      assertEquals(expected, stream().price());
    }
    // The pause sends the stream's first entry, and postpones the next move of the range within
    // which the message price may be set.
    cli.run("pause --at 4160" + bridge.asAdmin).succeeds();
    for (long expected : List.of(250_002L, 200_001L, 100_000L)) {
      JsonObject step =
          direction("4160 --wei-per-gas 100000000000")
              .getJsonObject("schedule")
              .getJsonArray("steps")
              .getJsonObject(0);
      long due = Instant.parse(step.getString("notBefore")).getEpochSecond();
      algod.advanceTime(
          Duration.ofSeconds(
              due - new AlgorandDeployment(bridge.algorand).time().getEpochSecond() - 1));
      cli.run(set(100_000)).fails("no step is possible now");
      assertThrows(
          IOException.class,
          () -> bridge.run(List.of(bridge.apps.outbox().setPrice(bridge.admin, EVM, expected))));
      algod.advanceTime(Duration.ofSeconds(1));
      cli.run(set(100_000)).succeeds();
      assertEquals(expected, stream().price());
    }
    assertEquals(1_000_009, stream().priceCentre());
    cli.run(set(100_000)).succeeds("Nothing to change");
  }

  @Test
  void measuresDeliveriesAndClaimsTheirFeesOnBothSides() throws IOException {
    cli.run("price ./evm.toml ./algorand.toml --coin-value 10 --set" + bridge.asAdmin).succeeds();
    assertEquals(
        "20000000000", direction(EVM.toString()).getJsonObject("price").getString("weiPerGas"));
    ManualTokens tokens = new ManualTokens(bridge);
    AlgorandWallet user = tokens.fund(1);
    tokens.sendToEvm(user, 0, 1_000_000, VALIDATOR);
    BigInteger fee = BigInteger.valueOf(stream().held());
    tokens.sendToAlgorand(1, BridgeAddress.ZERO, BigInteger.TEN.pow(18), user.address());
    long before = balance();
    bridge.deliverToAlgorand();
    BigInteger cost = BigInteger.valueOf(before - balance());
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();

    JsonObject toEvm = direction("4160");
    assertEquals(
        fee.multiply(WEI_PER_MICRO_ALGO).toString(),
        toEvm.getJsonObject("measured").getString("feesWei"));
    JsonObject toAlgorand = direction(EVM.toString());
    assertEquals(
        cost.multiply(WEI_PER_MICRO_ALGO).toString(),
        toAlgorand.getJsonObject("measured").getString("costWei"));
    for (JsonObject each : List.of(toEvm, toAlgorand)) {
      assertEquals(
          each.getJsonObject("past").getString("earnedWei"),
          each.getJsonObject("current").getString("earnedWei"));
    }

    cli.run("price --coin-value 0.1")
        .succeeds(
            "pays about 0.14 ALGO",
            "gwei of that chain's native token",
            "the price covers deliveries");

    String fees = "validator fees --bridge-key " + VALIDATOR.toHex();
    before = balance();
    cli.run(fees + " --claim" + cli.keyOptions(1))
        .succeeds("account on chain 4160.", "account on chain " + EVM + ".");
    assertEquals(fee.longValueExact(), balance() - before);
  }
}
