package dev.mallard.testnet.scenarios.demo.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.workload.DemoTraffic;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageOrderTest {
  @ParameterizedTest
  @CsvSource({"'algorand,evm', 5", "'evm,algorand', 5", "algorand, 4"})
  void theSmallestDemoHasEveryPhaseAndOnlyMessagesThatCanBeSent(String names, int failing) {
    List<ChainFamily> chains = ChainFamily.parse(names);
    List<MessageOrder> orders = MessageOrder.ofDemo(DemoTraffic.TRANSFERS_MIN, chains);

    List<Phase> phases = orders.stream().map(MessageOrder::phase).toList();
    assertEquals(phases.stream().sorted().toList(), phases);
    assertEquals(Set.of(Phase.values()), Set.copyOf(phases));
    assertEquals(
        DemoTraffic.TRANSFERS_MIN + failing,
        orders.stream().map(MessageOrder::payload).distinct().count());
    for (MessageOrder order : orders) {
      int from = order.route().from();
      assertFalse(order.phase() == Phase.CHAIN_HALTED && from == DemoTraffic.haltedChain(2));
      assertFalse(
          order.payload().size() > OutboxClient.PAYLOAD_BYTES_MAX
              && chains.get(from) == ChainFamily.ALGORAND);
    }
  }
}
