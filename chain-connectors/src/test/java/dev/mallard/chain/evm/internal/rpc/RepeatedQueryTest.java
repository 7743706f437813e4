package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests how the two responses to a repeated log query are combined. */
final class RepeatedQueryTest {
  private static final List<LogRecord> ONE = List.of(log(1));
  private static final List<LogRecord> BOTH = List.of(log(1), log(2));

  @Test
  void theMoreCompleteResponseWins() throws EndpointFaultException {
    assertEquals(BOTH, repeat(ONE, BOTH));
    assertEquals(BOTH, repeat(BOTH, List.of()));
  }

  @Test
  void responsesThatContradictEachOtherFail() {
    assertThrows(EndpointFaultException.Suspect.class, () -> repeat(ONE, List.of(log(2))));
  }

  @Test
  void aLaggingBackendThatGetsEverySecondRequestDoesNotBlockTheQuery()
      throws EndpointFaultException {
    AtomicInteger requests = new AtomicInteger();
    LogReader.Query balanced =
        (_, _) -> {
          if (requests.incrementAndGet() % 2 == 0) {
            throw new EndpointFaultException.BlockUnknown("unknown block");
          }
          return ONE;
        };
    assertEquals(ONE, balanced.repeated().in(1, 2));
  }

  private static List<LogRecord> repeat(List<LogRecord> first, List<LogRecord> second)
      throws EndpointFaultException {
    Iterator<List<LogRecord>> responses = List.of(first, second).iterator();
    LogReader.Query query = (_, _) -> responses.next();
    return query.repeated().in(1, 2);
  }

  private static LogRecord log(long block) {
    return new LogRecord(
        new BlockRef(block, Hash32.ZERO),
        Hash32.ZERO,
        0,
        0,
        BridgeAddress.ZERO,
        List.of(),
        new AbiReader(new byte[0]));
  }
}
