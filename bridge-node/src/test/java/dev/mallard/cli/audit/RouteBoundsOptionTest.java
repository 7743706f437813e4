package dev.mallard.cli.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.audit.RouteBounds;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class RouteBoundsOptionTest {
  @Test
  void aWatcherRefusesAll() {
    String error =
        assertThrows(CommandLine.ParameterException.class, parse("all")::watcherBounds)
            .getMessage();
    assertTrue(error.contains("mallard audit --route-records all"), error);
  }

  @Test
  void aNumberRaisesTheReadsOfWaitingPayoutsOnlyInAnAudit() {
    assertEquals(new RouteBounds(90_000, 1_024), parse("90000").watcherBounds());
    assertEquals(new RouteBounds(90_000, 90_000), parse("90000").bounds());
  }

  private static RouteBoundsOption parse(String value) {
    return CommandLine.populateCommand(new RouteBoundsOption(), RouteBounds.OPTION, value);
  }
}
