package dev.mallard.testnet.scenarios.demo.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

final class StageTimesTest {
  @Test
  void aBlockTimeDoesNotShortenTheLatency() {
    StageTimes times = new StageTimes();
    JsonMapper.shared()
        .readTree(
            """
            [{"stages": [{"stage": "finalized", "millis": 1200, "clock": "node"},
                         {"stage": "executed", "millis": 1000, "clock": "block"}]},
             {"stages": [{"stage": "executed", "millis": 1000, "clock": "block", "observedMillis": 1900}]}]
            """)
        .forEach(times::onMessage);
    assertEquals(700, times.finalizedToExecuted(0).max());
  }
}
