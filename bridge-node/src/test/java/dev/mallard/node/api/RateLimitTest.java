package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.api.http.Client;
import dev.mallard.picsou.internal.limit.TokenBuckets;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class RateLimitTest {
  private static final long SECOND = 1_000_000_000;

  private final AtomicLong clock = new AtomicLong(-5 * SECOND);
  private final TokenBuckets<Client> limit = new TokenBuckets<>(2, 3, 2, clock::get);

  @Test
  void aBurstIsServedAndThenTheRate() {
    assertEquals(3, served(1, 10));
    clock.addAndGet(SECOND);
    assertEquals(2, served(1, 10));
    clock.addAndGet(100 * SECOND);
    assertEquals(3, served(1, 10), "unused rate does not add up beyond the burst");
  }

  private static Client client(int number) {
    return new Client(number, 0);
  }

  private int served(int client, int requests) {
    int served = 0;
    for (int i = 0; i < requests; i++) {
      served += limit.tryAcquire(client(client)) ? 1 : 0;
    }
    return served;
  }

  @Test
  void oneClientDoesNotUseUpAnothersRate() {
    assertEquals(3, served(1, 5));
    assertTrue(limit.tryAcquire(client(2)));
    assertFalse(limit.tryAcquire(client(1)));
  }

  @Test
  @Tag("G-4")
  void theNumberOfTrackedClientsIsBounded() {
    for (int i = 0; i < 100; i++) {
      limit.tryAcquire(client(i));
    }
    assertEquals(2, limit.size());
  }
}
