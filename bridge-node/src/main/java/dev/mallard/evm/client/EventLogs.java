package dev.mallard.evm.client;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Picks one contract's events from a transaction's logs: any contract can emit the same shape. */
public final class EventLogs {
  private EventLogs() {}

  /** Those of one kind whose first indexed arguments are these numbers, in order. */
  public static List<Log> of(List<Log> logs, BridgeAddress contract, Event event, long... topics) {
    return logs.stream().filter(log -> isOf(log, contract, event, topics)).toList();
  }

  /** Whether {@link #of} would pick a log. */
  public static boolean isOf(Log log, BridgeAddress contract, Event event, long... topics) {
    boolean fits =
        BridgeAddress.fromHex(log.getAddress()).equals(contract)
            && log.getTopics().indexOf(EventEncoder.encode(event)) == 0;
    for (int i = 0; fits && i < topics.length; i++) {
      fits = Numeric.toBigInt(log.getTopics().get(i + 1)).equals(BigInteger.valueOf(topics[i]));
    }
    return fits;
  }
}
