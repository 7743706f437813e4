package dev.mallard.operations.flow.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.flow.send.UrgentQueue.Ticket;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests how concurrent transactions that pause contracts share one account's nonces. The account's
 * lowest unmined nonce is 5.
 */
final class UrgentQueueTest {
  private static final long WAITS = -1;

  private Instant now = Instant.EPOCH;
  private final UrgentQueue queue = new UrgentQueue(() -> now);

  private Ticket route(String name, int endpoint) {
    return queue.join(name, endpoint, /* hasPriority= */ false);
  }

  private Ticket bridge() {
    return queue.join("bridge", 0, /* hasPriority= */ true);
  }

  private static long choose(Ticket ticket, int pooled) {
    return ticket.choose(new Backlog("", 5, 5L + pooled), 0, /* mustChoose= */ false).orElse(WAITS);
  }

  private static Ticket sent(Ticket ticket) {
    assertEquals(5, choose(ticket, 0));
    assertTrue(ticket.maySend(5));
    return ticket;
  }

  @Test
  void simultaneousRoutesFollowThePriorityRun() {
    Ticket bridge = bridge();
    Ticket route = route("a", 0);
    assertEquals(WAITS, choose(route, 0));
    sent(bridge);
    assertEquals(6, choose(route, 1));
  }

  @Test
  void aDisplacedRouteCannotOutbidThePriorityRunEvenInALaterAttempt() {
    Ticket route = sent(route("a", 0));
    Ticket bridge = bridge();
    assertEquals(5, choose(bridge, 1));
    assertFalse(route.maySend(5));
    assertTrue(route.wasDisplaced() && bridge.maySend(5));
    route.leave(/* hasSucceeded= */ false);
    bridge.leave(/* hasSucceeded= */ false);

    Ticket repeat = route("a", 0);
    assertFalse(repeat.maySend(5));
    assertEquals(6, choose(repeat, 1));
  }

  @Test
  void aFailedRoutesTransactionIsReplacedAtOnce() {
    sent(route("a", 0)).leave(/* hasSucceeded= */ false);
    now = now.plusSeconds(3_600);
    assertEquals(5, choose(route("b", 0), 1));
    assertEquals(5, choose(bridge(), 1));
  }

  @Test
  void aRouteThatIsSlowToSendLosesItsNonceToTheFirstBroadcast() {
    Ticket slow = route("a", 0);
    Ticket other = route("b", 0);
    assertEquals(5, choose(slow, 0));
    assertEquals(WAITS, choose(other, 0));
    now = now.plus(UrgentQueue.HANDOVER);
    sent(other);
    assertFalse(slow.maySend(5));
  }

  @Test
  void anUnseenTransactionIsFollowedOnlyThroughItsOwnEndpoint() {
    sent(route("a", 0));
    now = now.plus(UrgentQueue.HANDOVER);
    assertEquals(6, choose(route("b", 0), 0));
    assertEquals(5, choose(route("c", 1), 0));
  }

  @Test
  void aRunChoosesAgainOnlyIfItsPredecessorHasLeftAGap() {
    Ticket first = sent(queue.join("another source", 0, /* hasPriority= */ true));
    now = now.plus(UrgentQueue.HANDOVER);
    Ticket next = bridge();
    assertEquals(6, choose(next, 0));
    assertFalse(next.mayBeBehindGap() || next.giveUpIfBehind(5));

    first.leave(/* hasSucceeded= */ false);
    assertTrue(next.mayBeBehindGap());
    assertFalse(next.giveUpIfBehind(7) || next.wasDisplaced());
    assertTrue(next.giveUpIfBehind(5) && next.wasDisplaced());
    next.leave(/* hasSucceeded= */ false);
    assertEquals(5, choose(bridge(), 0));
  }

  @Test
  void aRouteNeverTakesThePriorityRunsNonce() {
    sent(bridge());
    now = now.plus(UrgentQueue.HANDOVER);
    Ticket route = route("a", 1);
    assertEquals(WAITS, choose(route, 0));
    assertEquals(6, route.choose(new Backlog("", 5, 5), 0, /* mustChoose= */ true).orElseThrow());
  }
}
