package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.stake.Hash32;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/**
 * One event of a contract, with the decoder of its logs. The caller checks who has emitted a log.
 */
public final class EventType<T> {
  private final Hash32 topic;
  private final LogDecoder<T> decoder;

  @FunctionalInterface
  interface LogDecoder<T> {
    T from(LogRecord log) throws EndpointFaultException;
  }

  EventType(Event event, LogDecoder<T> decoder) {
    this.topic = BridgeAbi.topic(event);
    this.decoder = decoder;
  }

  /** Returns the first topic of this event's logs. */
  public Hash32 topic() {
    return topic;
  }

  /**
   * Decodes a log that the connector has read. A malformed log, or a log of another event, counts
   * as a fault of the RPC endpoint.
   */
  public T read(LogRecord log) throws EndpointFaultException {
    if (log.topics().indexOf(topic) != 0) {
      throw new EndpointFaultException("malformed response: a log of another event");
    }
    return decoder.from(log);
  }

  /**
   * Decodes a log in web3j's form, as the code behind commands and the REST API reads it.
   *
   * @throws IllegalArgumentException if the log is malformed, or of another event
   */
  public T decode(Log log) {
    try {
      return read(LogRecord.of(log));
    } catch (EndpointFaultException malformed) {
      throw new IllegalArgumentException(malformed.getMessage(), malformed);
    }
  }
}
