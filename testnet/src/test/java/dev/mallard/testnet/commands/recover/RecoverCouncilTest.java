package dev.mallard.testnet.commands.recover;

import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Council;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.RunningCommand;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/** Tests {@code mallard recover run} in a council of which a minority helps the forgers. */
@Tag("system")
final class RecoverCouncilTest {
  private static final int MINORITY = 2;

  @AutoClose private NodelessNetwork network;
  @AutoClose private BridgedChain origin;
  @AutoClose private BridgedChain source;

  @Test
  void aMinorityCannotKeepThePauseFromBeingProlonged(@TempDir Path temp) throws Exception {
    network = new NodelessNetwork(temp, 95, 40, 30, 30);
    network.sendHeartbeats();
    origin = BridgedChain.open(network.folder().chainFile(95));
    source = BridgedChain.open(network.folder().chainFile(96));
    Council council = origin.client.load(Council::load, origin.outbox().admin().send());
    byte[] prolong =
        Numeric.hexStringToByteArray(origin.bridge().prolongPause(source.id).encodeFunctionCall());
    var proposal = council.propose(origin.bridge().getContractAddress(), prolong);

    // The minority proposes to prolong the pause so early that its proposal is about to lapse when
    // the prolongation is due.
    origin.send(origin.key(MINORITY), council, proposal);
    advance(Duration.ofDays(11));
    origin.client.transact(
        Wallet.open(origin.client, 0),
        origin.bridge().getContractAddress(),
        BigInteger.ZERO,
        origin.bridge().setPaused(source.id, true).encodeFunctionCall());
    Forger forger =
        new Forger(source, origin, List.of(source.key(0), source.key(1), source.key(2)));
    forger.deliver(List.of(forger.noOpMessage(1)), 1);
    advance(Duration.ofDays(3).minusMinutes(30));
    origin.send(origin.key(MINORITY), council, proposal);
    BigInteger end = origin.bridge().pausedUntil(source.id).send();

    // Stop the chain's clock, so that the second validator finds a proposal that has its quorum but
    // still waits for the council's delay.
    origin.rpc.order("anvil_setBlockTimestampInterval", 0);
    assertContains(protect(0), "done: approve TokenBridge.prolongPause");
    assertFalse(council.agrees(BigInteger.ONE, origin.key(0).address().toHex()).send());
    assertContains(protect(1), "done: approve TokenBridge.prolongPause");
    origin.send(origin.key(MINORITY), council, council.approve(BigInteger.TWO, false));
    origin.rpc.order("anvil_removeBlockTimestampInterval");

    advance(Duration.ofDays(1));
    assertContains(protect(0), "done: execute TokenBridge.prolongPause");
    assertTrue(origin.bridge().pausedUntil(source.id).send().compareTo(end) > 0);
    assertEquals(BigInteger.TWO, council.count().send());
  }

  /** Runs one round of {@code --wait} with a validator's key, and returns its output. */
  private String protect(int validator) {
    String line = "recover run --wait --interval 1 --yes --from 96 --dir";
    try (RunningCommand waiting =
        new RunningCommand(
            words(line, network.folder().root(), "--key", origin.keystore(validator)))) {
      return waiting.awaitOutput("Next:");
    }
  }

  private void advance(Duration time) throws IOException {
    origin.advanceTime(time, 3);
    source.advanceTime(time, 3);
  }
}
