package dev.mallard.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.BridgeAddress;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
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

  @Test
  void oneNativeTokenIsSingular() {
    BigInteger one = BigInteger.TEN.pow(18);
    Funds funds = new Funds(BridgeAddress.ZERO, 1, one, one.divide(BigInteger.valueOf(4)));
    assertEquals("1 native token", funds.balanceIn("native tokens"));
    assertEquals("1 ALGO", funds.balanceIn("ALGO"));
    assertTrue(funds.remedy().startsWith("send 1 native token or more"), funds.remedy());
  }
}
