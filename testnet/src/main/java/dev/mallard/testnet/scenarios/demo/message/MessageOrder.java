package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.DemoTraffic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message that the demo plans to send. It asks the bridge to report its outcome to the sender.
 *
 * @param number makes the payload unique, so that the message can be found on the chains
 */
public record MessageOrder(int number, Route route, Kind kind, Phase phase) {
  /** The case that a message demonstrates. */
  public enum Kind {
    /** The recipient accepts it. */
    ACCEPTED(100),
    /** Its recipient does not exist. */
    MISSING_RECIPIENT(100),
    /** The recipient reverts or aborts. Algorand's Greeter does so for more than 100 bytes. */
    REJECTED(101),
    /** Its payload is longer than Algorand accepts. */
    OVERSIZED(OutboxClient.PAYLOAD_BYTES_MAX + 1);

    private final int payloadBytes;

    Kind(int payloadBytes) {
      this.payloadBytes = payloadBytes;
    }

    Outcome expected() {
      return this == ACCEPTED ? Outcome.EXECUTED : Outcome.FAILED;
    }
  }

  /**
   * Returns the demo's messages between two chains, sorted by phase. The messages that must fail
   * are sent first, so that later messages overtake them.
   *
   * @param accepted the number of messages that must be executed
   */
  public static List<MessageOrder> ofDemo(int accepted, List<ChainFamily> chains) {
    List<Route> routes = Route.all(2);
    List<MessageOrder> orders = new ArrayList<>();
    for (Route route : routes) {
      for (Kind kind : List.of(Kind.REJECTED, Kind.MISSING_RECIPIENT, Kind.OVERSIZED)) {
        // Algorand's Outbox refuses to send an oversized payload.
        if (kind != Kind.OVERSIZED || chains.get(route.from()) != ChainFamily.ALGORAND) {
          orders.add(new MessageOrder(orders.size(), route, kind, Phase.FAULT_FREE));
        }
      }
    }
    for (int i = 0; i < accepted; i++) {
      Phase phase = DemoTraffic.phase(i, accepted);
      Route route =
          routes.get(phase == Phase.CHAIN_HALTED ? DemoTraffic.LIVE_CHAIN : i % routes.size());
      orders.add(new MessageOrder(orders.size(), route, Kind.ACCEPTED, phase));
    }
    return orders;
  }

  Bytes payload() {
    String text = "message " + number + " ";
    return Bytes.wrap(
        (text + ".".repeat(kind.payloadBytes - text.length())).getBytes(StandardCharsets.US_ASCII));
  }
}
