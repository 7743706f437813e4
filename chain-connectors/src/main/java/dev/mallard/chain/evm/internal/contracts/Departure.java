package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import org.web3j.abi.datatypes.Event;

/** The message of a transfer or a gas purchase, and the account that has sent it. */
public record Departure(BigInteger destination, long index, BridgeAddress sender) {

  /** Returns the decoder of an event that has these indexed arguments. It reads no other. */
  static EventType<Departure> of(Event event) {
    return new EventType<>(
        event,
        log ->
            new Departure(
                log.topic(1).unsigned(0, 64), log.topic(2).number(0), log.topic(3).address(0)));
  }
}
