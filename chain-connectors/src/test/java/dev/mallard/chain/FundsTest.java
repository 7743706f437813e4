package dev.mallard.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FundsTest {
  @Test
  void theReleasedComponentsStaySoThatRecordPatternsCompile() {
    assertEquals(
        List.of("account", "chains", "balance", "delivery"),
        Arrays.stream(Funds.class.getRecordComponents()).map(RecordComponent::getName).toList());
  }
}
