package dev.mallard.cli.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.watcher.route.ChosenAllowances;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

final class AllowanceOptionTest {
  private static final String ROUTE = "0x1111111111111111111111111111111111111111";

  @Test
  void aNamedAmountCoversItsContractAndThePeers() {
    ChosenAllowances chosen = parse("7 " + ROUTE + "=9.5");
    BridgeAddress named = BridgeAddress.fromHex(ROUTE);
    assertEquals(Optional.of(new BigDecimal("9.5")), chosen.namedFor(named, List.of()));
    assertEquals(
        Optional.of(new BigDecimal("9.5")), chosen.namedFor(BridgeAddress.ZERO, List.of(named)));
    assertEquals(Optional.empty(), chosen.namedFor(BridgeAddress.ZERO, List.of()));
    assertEquals(Optional.of(new BigDecimal("7")), chosen.general());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0", "-1", "1,5", "HUSD=5", ROUTE + "=", "1 2", ROUTE + "=1 " + ROUTE + "=2"})
  void anInvalidOrSecondAmountIsRefused(String values) {
    assertThrows(ParameterException.class, () -> parse(values));
  }

  private static ChosenAllowances parse(String values) {
    AllowanceOption option = new AllowanceOption();
    new CommandLine(option)
        .parseArgs(
            Stream.of(values.split(" "))
                .map(one -> "--daily-allowance=" + one)
                .toArray(String[]::new));
    return option.chosen();
  }
}
