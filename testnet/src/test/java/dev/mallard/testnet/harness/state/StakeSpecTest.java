package dev.mallard.testnet.harness.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StakeSpecTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"40,30,20,10/25,25,25,25", "1/1", "10/10,10,10,10,10,10,10", "97,1,1,1/40,30"})
  void stakesRoundTrip(String text) {
    assertEquals(text, StakeSpec.parse(text, 2).toString());
  }

  @Test
  void aChainHasAtMostNineteenValidators() {
    String nineteen = String.join(",", Collections.nCopies(19, "1"));
    assertEquals(19, StakeSpec.parse(nineteen + "/1", 2).chains().getFirst().size());
    assertThrows(IllegalArgumentException.class, () -> StakeSpec.parse("1/1," + nineteen, 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "1/", "/1", "1/2/3", "1,,2/3", "0/1", "-1/1", "1.5/1", "x/1"})
  void invalidInputIsRejectedWithTheOptionName(String text) {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> StakeSpec.parse(text, 2));
    assertTrue(String.valueOf(refused.getMessage()).startsWith("--stakes"));
  }

  @Test
  void everyNumberOfChainsHasDefaultStakes() {
    for (int chains = 2; chains <= 4; chains++) {
      assertEquals(chains, StakeSpec.parse(StakeSpec.defaults(chains), chains).chains().size());
    }
  }
}
