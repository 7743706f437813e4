package dev.mallard.operations.evm.client;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * Filters logs by contract and event. The address must be checked, because any contract can emit an
 * event with the same signature.
 */
public final class EventLogs {
  private EventLogs() {}

  /**
   * Returns the contract's logs of one event whose leading indexed arguments equal {@code topics}.
   */
  public static List<Log> of(List<Log> logs, BridgeAddress contract, Event event, long... topics) {
    return logs.stream().filter(log -> isOf(log, contract, event, topics)).toList();
  }

  /**
   * Returns whether a log is the given event of the given contract, with leading indexed arguments
   * equal to {@code topics}.
   */
  public static boolean isOf(Log log, BridgeAddress contract, Event event, long... topics) {
    boolean matches =
        BridgeAddress.fromHex(log.getAddress()).equals(contract)
            && log.getTopics().indexOf(EventEncoder.encode(event)) == 0;
    for (int i = 0; matches && i < topics.length; i++) {
      matches = Numeric.toBigInt(log.getTopics().get(i + 1)).equals(BigInteger.valueOf(topics[i]));
    }
    return matches;
  }
}
