package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A single wrong response must not decide what a node stores about its Inbox. */
@Tag("OUT-5")
final class SingleInboxResponseTest extends PolledConnectorFixture {
  private static final String RECOVERY = Selectors.of("recoveryOf(uint64)");
  private static final String TABLE_END = Selectors.of("tableEnd(uint64)");
  private static final String STREAM = Selectors.of("stream(uint64)");
  private static final String VERSION = Selectors.of("VERSION()");
  private static final String REWOUND = words(0, 0, 0, 1, 1);

  /** Results by selector, for functions that the test's contracts lack. */
  private final Map<String, String> results = new ConcurrentHashMap<>();

  private final Map<String, String> wrongOnce = new ConcurrentHashMap<>();
  private final AtomicLong calls = new AtomicLong();
  private InboxState delivered;

  @BeforeEach
  void deliverOneEntry() throws Exception {
    connect(1, ChainProfile.INSTANT);
    mineBusy(0);
    delivered = confirm();
    mineEmpty(1);
    results.put(VERSION, words(2, 1));
    results.put(TABLE_END, words(99));
    MisbehavingRpc.Rewriter contracts =
        (method, params, response) -> {
          if (method.equals("eth_getCode")) {
            response.put("result", "0x63" + VERSION.substring(2) + "14");
          } else if (method.equals("eth_call")) {
            calls.incrementAndGet();
            String selector = params.at("/0/data").stringValue().substring(0, 10);
            String result =
                wrongOnce.containsKey(selector)
                    ? wrongOnce.remove(selector)
                    : results.get(selector);
            if (result != null) {
              response.remove("error");
              response.put("result", result);
            }
          }
        };
    proxy.inject(contracts);
    backup.inject(contracts);
  }

  @Test
  void theTrustingPeriodDoesNotEndEarly() throws Exception {
    wrongOnce.put(TABLE_END, words(0));
    assertEquals(
        Optional.of(Instant.ofEpochSecond(99)),
        chain.believesUntil(TestBridge.OTHER, delivered.at()));
    assertEquals(Map.of(), wrongOnce);
  }

  @Test
  void anEpochDoesNotStartAtAWrongBundle() throws Exception {
    InboxState wrong = new InboxState(delivered.at(), 9, 9, delivered.epoch(), delivered.acc());
    assertEquals(
        chain.believed(TestBridge.OTHER, delivered), chain.believed(TestBridge.OTHER, wrong));
  }

  @Test
  void aWrongEpochIsCorrected() throws Exception {
    InboxState wrong =
        new InboxState(
            delivered.at(),
            delivered.count(),
            delivered.sequence(),
            delivered.epoch().next(),
            delivered.acc());
    assertEquals(delivered, chain.confirmInbox(bridge.incoming(), wrong));
  }

  @Test
  void aRewindIsNeitherInventedNorHidden() throws Exception {
    results.put(RECOVERY, words(0, 0, 0, 0, 0));
    wrongOnce.put(RECOVERY, REWOUND);
    assertEquals(InboxRecovery.NONE, recovery());
    results.put(RECOVERY, REWOUND);
    wrongOnce.put(RECOVERY, words(0, 0, 0, 0, 1));
    assertEquals(new InboxRecovery(1, 0, 1), recovery());
    long before = calls.get();
    assertEquals(new InboxRecovery(1, 0, 1), recovery());
    assertEquals(before + 1, calls.get(), "an unchanged record");
  }

  @Test
  void theStateBeforeARewindIsNotConfirmedByItsLog() throws Exception {
    results.put(RECOVERY, REWOUND);
    assertEquals(1, recovery().replacements());
    assertEquals(delivered, chain.confirmInbox(bridge.incoming(), delivered), "an earlier block");
    results.put(STREAM, words(0, 0, 1, 0));
    InboxState stale =
        new InboxState(
            heads.finalized().ref(),
            delivered.count(),
            delivered.sequence(),
            delivered.epoch(),
            delivered.acc());
    assertEquals(0, chain.confirmInbox(bridge.incoming(), stale).count(), "as the first state");
    assertEquals(0, chain.confirmInbox(bridge.incoming(), stale).count(), "after the true state");
  }

  private InboxRecovery recovery() throws Exception {
    return chain.recovery(bridge.incoming(), heads.finalized().ref());
  }

  private static String words(long... values) {
    return LongStream.of(values)
        .mapToObj(value -> String.format(Locale.ROOT, "%064x", value))
        .collect(Collectors.joining("", "0x", ""));
  }
}
