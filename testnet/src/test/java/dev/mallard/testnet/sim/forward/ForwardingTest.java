package dev.mallard.testnet.sim.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Submission;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the simulator's forwarding wrappers pass on the calls for an Inbox that, as on
 * Algorand, executes entries later than it accepts them.
 */
final class ForwardingTest {
  private final List<String> calls = new ArrayList<>();

  private <T> T delegate(Class<T> type, Object result) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> {
              calls.add(method.getName());
              return result;
            }));
  }

  private static InboxState state(long count) {
    return new InboxState(new BlockRef(1, Hash32.ZERO), count, count, Epoch.FIRST, Hash32.ZERO);
  }

  @Test
  void theConnectorForwardsTheSettledStateAndTheStore() throws Exception {
    ChainConnector connector = new ForwardingConnector(delegate(ChainConnector.class, state(1)));
    connector.useStoredEntries((_, _) -> List.of());
    assertEquals(state(1), connector.settled(new StreamId(new RsmId(1), new RsmId(2)), state(2)));
    assertEquals(List.of("useStoredEntries", "settled"), calls);
  }

  @Test
  void theConnectorForwardsThePayeeAndTheWarnings() {
    var warnings = List.of(new ChainConnector.Warning("reserve", "empty", "fill it"));
    assertEquals(
        warnings, new ForwardingConnector(delegate(ChainConnector.class, warnings)).warnings());
    assertEquals(
        "PAYEE",
        new ForwardingConnector(delegate(ChainConnector.class, "PAYEE")).payee(BridgeAddress.ZERO));
  }

  @Test
  void theSubmitterForwardsItsLimit() {
    DeliverySubmitter submitter =
        new ForwardingSubmitter(
            delegate(DeliverySubmitter.class, 64), _ -> new Submission.AlreadyDelivered());
    assertEquals(64, submitter.entriesMax());
  }
}
