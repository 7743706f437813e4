package dev.mallard.operations.flow.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the repeated comparison of a stream's accepted entries with the sent ones, while some sent
 * entries are still undelivered.
 */
final class StreamCheckTest {
  private final FakeSnapshot source = new FakeSnapshot(1, 2);
  private final FakeSnapshot destination = new FakeSnapshot(2, 1);
  private final StreamCheck check = new StreamCheck(source.deployment(), destination.deployment());

  @BeforeEach
  void compareOnce() throws IOException {
    source.transfer(1);
    destination.accepted = source.sent();
    source.transfer(2);
    source.transfer(3);
    assertEquals(Optional.empty(), check.compareEntries());
  }

  @Test
  void theBacklogIsNotReadAgain() throws IOException {
    source.isPruned = true;
    assertEquals(Optional.empty(), check.compareEntries());
    assertEquals(Optional.empty(), check.run());
  }

  @Test
  void anUndeliveredEntryThatAReorgHasReplacedIsNoForgery() throws IOException {
    FakeSnapshot fork = new FakeSnapshot(1, 2);
    fork.transfer(1);
    fork.transfer(4);
    fork.transfer(5);
    source.newest = () -> fork;
    assertEquals(Optional.empty(), check.compareEntries());
  }

  @Test
  void aLaterForgeryIsFound() throws IOException {
    FakeSnapshot forger = new FakeSnapshot(1, 2);
    forger.transfer(1);
    forger.transfer(900);
    destination.accepted = forger.sent();
    assertTrue(check.compareEntries().isPresent());
  }
}
