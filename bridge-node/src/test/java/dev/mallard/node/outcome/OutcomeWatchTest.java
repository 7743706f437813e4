package dev.mallard.node.outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bridge.family.History.GatewayResult;
import dev.mallard.bridge.family.model.transfer.TransferAccounts;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.node.outcome.OutcomeWatch.Comparison;
import dev.mallard.node.status.OutcomeCheck;
import dev.mallard.node.store.index.MessageIndex.Change;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the checks of outcomes while the RPCs fail or lag. */
@Timeout(60)
final class OutcomeWatchTest {
  private static final StreamId STREAM = new StreamId(new RsmId(1), new RsmId(2));
  private static final BridgeAddress GATEWAY = BridgeAddress.fromHex("0x" + "ab".repeat(20));
  private static final OutcomeCheck PROVISIONAL = OutcomeCheck.NONE.provisional();

  private final BlockingQueue<Change> changes = new LinkedBlockingQueue<>();

  /** Empty while the RPCs are down. */
  private volatile Optional<Comparison> ends = Optional.empty();

  @AutoClose
  private final OutcomeWatch watch =
      new OutcomeWatch(Map.of(STREAM, new FakeChains()), changes::add);

  @Test
  void aNodeThatHasNeverReadBothChainsReliesOnTheValidators() throws InterruptedException {
    await(executed(1, BridgeAddress.ZERO), OutcomeCheck.NONE::equals);
  }

  @Test
  void anOutageKeepsOnlyUncomparedMessagesFromBeingFinal() throws InterruptedException {
    ends = Optional.of(new Comparison(1, false));
    await(executed(1, BridgeAddress.ZERO), OutcomeCheck.NONE::equals);
    ends = Optional.empty();
    assertEquals(PROVISIONAL, watch.check(executed(2, BridgeAddress.ZERO)));
    awaitChangeOf(2);
    assertEquals(PROVISIONAL, watch.check(executed(2, BridgeAddress.ZERO)));
    assertEquals(OutcomeCheck.NONE, watch.check(executed(1, BridgeAddress.ZERO)));

    ends = Optional.of(new Comparison(2, false));
    await(executed(2, BridgeAddress.ZERO), OutcomeCheck.NONE::equals);
  }

  @Test
  void aDivergenceLastsUntilTheEndsAgreeAgain() throws InterruptedException {
    ends = Optional.of(new Comparison(0, true));
    await(executed(1, BridgeAddress.ZERO), OutcomeCheck.DIVERGED::equals);
    ends = Optional.of(new Comparison(1, false));
    await(executed(1, BridgeAddress.ZERO), OutcomeCheck.NONE::equals);
  }

  @Test
  void anUnreadableGatewayIsNoSuccess() throws InterruptedException {
    ends = Optional.of(new Comparison(1, false));
    assertTrue(watch.check(executed(1, GATEWAY)).gap().isPresent());
    await(
        executed(1, GATEWAY),
        check -> check.gap().filter(gap -> !gap.resolvesItself()).isPresent());
  }

  private void awaitChangeOf(long index) throws InterruptedException {
    Change change;
    do {
      change = changes.take();
    } while (!change.contains(new MessageId(STREAM, index)));
  }

  private void await(MessageRecord message, Predicate<OutcomeCheck> condition)
      throws InterruptedException {
    while (!condition.test(watch.check(message))) {
      Thread.sleep(50);
    }
  }

  private static MessageRecord executed(long index, BridgeAddress recipient) {
    MessageOutcome outcome =
        new MessageOutcome(
            Optional.of(Hash32.ZERO),
            Optional.empty(),
            Optional.of(Outcome.EXECUTED),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Map.of());
    Bytes account = Bytes.wrap(recipient.toBytes());
    return new MessageRecord(
        STREAM,
        index,
        1,
        1,
        account,
        account,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        outcome,
        TransferAccounts.NONE);
  }

  private final class FakeChains implements OutcomeWatch.Chains {
    @Override
    public Comparison compare(long wanted) throws IOException {
      return ends.orElseThrow(() -> new IOException("down"));
    }

    @Override
    public Optional<BridgeAddress> gateway() {
      return Optional.of(GATEWAY);
    }

    @Override
    public GatewayResult gatewayResult(MessageId id, Hash32 deliveredIn) throws IOException {
      throw new IOException("down");
    }
  }
}
