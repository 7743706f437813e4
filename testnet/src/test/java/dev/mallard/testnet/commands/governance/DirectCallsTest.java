package dev.mallard.testnet.commands.governance;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code mallard council call} for an administrator that is an externally owned account, on
 * fresh deployments of either contracts version.
 */
@Tag("system")
final class DirectCallsTest {
  @AutoClose private SetupChain a;
  @AutoClose private SetupChain b;

  @BeforeEach
  void start(@TempDir Path temp) throws Exception {
    a = new SetupChain(temp, 95, 0);
    b = new SetupChain(temp, 96, 0);
  }

  @Test
  void aConnectionTakesTheSetOfTheStreamsFirstEpoch() throws Exception {
    deploy(2);
    assertRefused("council call Inbox.addSource 96", "first execute `Outbox.open 96`");
    run("council call Outbox.open 96");
    assertRefused("council call Inbox.addSource 96", "`Outbox.open 95` on chain 96");
    run("council call Outbox.open 95 --at 96");
    b.endEpoch();
    run("council call Inbox.addSource 96");

    assertEquals(b.file().outbox().toHex(), a.outbox().outboxAt(b.id).send());
    assertEquals(BigInteger.ONE, a.inbox().stream(b.id).send().component3());

    String bind = "council call TokenBridge.bindPeer 96 ";
    String bridge = b.file().bridge().toHex();
    assertRefused(
        bind + b.file().inbox().toHex(),
        "the on-chain state requires `TokenBridge.bindPeer 96 " + bridge);
    assertRefused(bind + bridge, "before both Inboxes trust");
    run("council call Inbox.addSource 95 --at 96");
    run("council call Outbox.setPrice 96 1 600000");
    run(bind + bridge);
    assertEquals(bridge, a.bridge().peers(b.id).send());

    String wrap = "council call TokenBridge.registerWrapped 96 ";
    assertRefused(wrap + b.admin().address() + " Coin C 18", "has no contract code");
    assertRefused(wrap + "native Coin C 8", "gives 8 decimals");
    run(wrap + "native Coin C 18");
  }

  @Test
  void onVersion1AForgeryIsFoundAndSlashedOnlyAfterTheFirstEpoch() throws Exception {
    deploy(1);
    mallard(Choices.complete(words("connect", a.path, b.path, "--key", a.key, "--yes"))).succeeds();
    assertRefused("council call Outbox.announceReplacement 96", "needs contracts version 2");
    run("transfer --amount 1 --from 95");
    run("council call TokenBridge.setPaused 96 true");
    run("council call Inbox.setPaused 96 true");
    run("council call Inbox.prolongPause 96");
    run("council call Inbox.setPaused 96 false");
    try (BridgedChain origin = BridgedChain.open(a.path);
        BridgedChain source = BridgedChain.open(b.path)) {
      Forger forger = new Forger(source, origin, List.of(b.validator));
      forger.deliver(List.of(forger.payout(1, tokens(1))), 1);
      assertRefused("recover status", "forged payout 1");
      assertRefused("recover report", "cannot slash this forgery");
      run("council call TokenBridge.cancel 1");
      assertRefused("recover status", "version 1 cannot re-anchor");

      b.endEpoch();
      byte[] table = b.registry().tableUpdate(BigInteger.TWO).send();
      forger.deliver(List.of(forger.validatorSet(2, table)), 2);
      Forger relay = new Forger(origin, source, List.of(a.validator));
      relay.deliver(relay.pending(), 2);
      run("recover report --accept reorg").prints("done: slash " + b.validator.address().toHex());
      run("recover report").prints("Chain 96 to chain 95: no signer to slash");
    }
  }

  private void deploy(int version) throws Exception {
    for (SetupChain chain : List.of(a, b)) {
      chain.deploy(version);
      Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    }
  }

  private Result run(String command) {
    return mallard(arguments(command)).succeeds();
  }

  private void assertRefused(String command, String reason) {
    mallard(arguments(command)).isRefused().prints(reason);
  }

  private String[] arguments(String command) {
    String key = command.equals("recover status") ? "" : " --yes --key " + a.key;
    return (command + key + " --chain " + a.path + " --chain " + b.path).split(" ", -1);
  }
}
