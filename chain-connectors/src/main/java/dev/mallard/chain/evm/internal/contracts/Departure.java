package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import org.web3j.abi.datatypes.Event;

/**
 * Identifies the outgoing message that carries a token transfer or a purchase of gas, by its
 * destination chain and entry index, and names the account that has sent it.
 */
public record Departure(BigInteger destination, long index, BridgeAddress sender) {

  /**
   * Returns a decoder for an event whose three indexed arguments are the destination, the index and
   * the sender. The decoder ignores the event's other arguments.
   */
  static EventType<Departure> of(Event event) {
    return new EventType<>(
        event,
        log ->
            new Departure(
                log.topic(1).unsigned(0, 64), log.topic(2).number(0), log.topic(3).address(0)));
  }
}
