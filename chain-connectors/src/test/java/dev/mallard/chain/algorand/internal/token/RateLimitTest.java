package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the same attacks on a rate limit against each generation of the programs. */
@Tag("clients")
@Tag("AVM-8")
class RateLimitTest {
  private static final long ESCROW = 1_000 * TokenFixture.ALGO;
  private static final long CAPACITY = 25 * TokenFixture.ALGO;
  private static final long PER_SECOND = Math.ceilDiv(CAPACITY, TokenFixture.DAY);
  private static final long SECONDS_UNTIL_PAUSE = 2 * TokenFixture.DAY;
  private static final long BOUND = 2 * (CAPACITY + PER_SECOND * SECONDS_UNTIL_PAUSE);

  @Nested
  class Current extends Scenario {
    Current(DevAlgod algod) throws IOException {
      super(algod, Generation.CURRENT);
    }

    @Test
    void forgersGainNothingByDepositingTheirPayoutsAgain() throws IOException {
      long gain = forgeAndRecycle();

      assertTrue(gain <= BOUND, () -> "the forgers gained " + gain + ", above " + BOUND);
      assertEquals(3 * CAPACITY, gain, "the capacity, and its refill in two days");
    }

    @Test
    void forgersGainNothingMoreUnderARenewedHold() throws IOException {
      long gain = forgeAndRecycle();
      long before = balance(algo, holder.address());
      bridge.run(client.holdPayouts(bridge.admin(), peer.chain()));

      // The guardian's pause ends before the second renewal, and it must then rest for 63 days.
      for (int renewal = 0; renewal < 8; renewal++) {
        bridge.passSeconds(6 * DAY);
        bridge.run(client.holdPayouts(bridge.admin(), peer.chain()));
        if (bridge.now() >= remote.stream().pausedUntil()) {
          remote.deliver(remote.system(remote.newTable(remote.source().epoch() + 1, 1)));
          forgeAndTryToRelease();
        }
      }

      long total = gain + balance(algo, holder.address()) - before;
      assertTrue(total <= BOUND, () -> "the forgers gained " + total + ", above " + BOUND);
      assertEquals(gain, total);
      assertEquals(14, tokens.payouts().size());
      for (BridgeAddress payout : tokens.payouts()) {
        bridge.run(client.cancel(bridge.admin(), payout));
      }
      assertEquals(ESCROW, available(algo));
    }

    /** Forges a transfer for each bucket, and tries to release every waiting payout. */
    private void forgeAndTryToRelease() throws IOException {
      assertWaits(arrival(algo, CAPACITY, holder.address()));
      assertWaits(arrival(algo, 2 * CAPACITY, holder.address()));
      for (BridgeAddress payout : tokens.payouts()) {
        bridge.assertRefused("the payouts are held", releasing(payout, holder.address()));
      }
    }

    @Test
    void smallPayoutsPassBesideQueuedLargeOnes() throws IOException {
      assertEquals(0, waitBehindALargeExit());

      assertEquals(7 * DAY, waitOf(2 * CAPACITY));
    }

    @Test
    void queuedPayoutsAreStaggered() throws IOException {
      long twoDays = 2 * DAY * PER_SECOND;

      assertEquals(
          List.of(2 * DAY, 4 * DAY, 6 * DAY, 7 * DAY),
          List.of(waitOf(CAPACITY + twoDays), waitOf(twoDays), waitOf(twoDays), waitOf(twoDays)));
    }
  }

  /** Shows the weaknesses that {@link Generation#V0_3_0} names. */
  @Nested
  class Released extends Scenario {
    Released(DevAlgod algod) throws IOException {
      super(algod, Generation.V0_3_0);
    }

    @Test
    void forgersTakeTheWholeEscrow() throws IOException {
      assertEquals(ESCROW, forgeAndRecycle());
    }

    @Test
    void forgedTransfersArePaidAgainAfterThePause() throws IOException {
      bridge.run(bridge.inbox().pause(bridge.guardian(), peer.chain()));
      bridge.passSeconds(7 * DAY);

      assertEquals(0, waitOf(CAPACITY));
    }

    @Test
    void aStoredClaimIsPaidAfterTheSetHasExpired() throws IOException {
      OutboxEntry sent = send(algo, CAPACITY);
      OutboxEntry cancellation = peer.cancel(sent);
      remote.deliver(cancellation);
      bridge.passSeconds(remote.source().tableEnd() + 1 - bridge.now());

      assertPaysOnce(
          algo,
          CAPACITY,
          holder.address(),
          client.claim(bridge.user(), TestPeer.ticket(sent), cancellation));
    }

    @Test
    void aSmallPayoutWaitsAWeekBehindALargeOne() throws IOException {
      assertEquals(7 * DAY, waitBehindALargeExit());
    }
  }

  /** An escrow of 1,000 ALGO, with a limit of 25 ALGO a day. */
  abstract static class Scenario extends TokenFixture {
    Scenario(DevAlgod algod, Generation generation) throws IOException {
      super(algod, generation);
      peer.send(bridge.user(), 0, ESCROW);
      bridge.run(client.addSlots(bridge.user(), peer.chain(), 40));
      peer.setLimit(algo, CAPACITY, PER_SECOND);
    }

    /**
     * Forges 40 transfers of the capacity, and deposits each payout again, until the bridge is
     * paused and all waiting payouts are cancelled.
     *
     * @return the sum of the payouts. The deposits are genuine, so the forgers can redeem it
     */
    final long forgeAndRecycle() throws IOException {
      long gain = 0;
      for (long forged = 0; forged < ESCROW; forged += CAPACITY) {
        if (waitOf(CAPACITY) == 0) {
          send(algo, CAPACITY);
          gain += CAPACITY;
        }
      }
      bridge.passSeconds(SECONDS_UNTIL_PAUSE);
      for (BridgeAddress payout : tokens.payouts()) {
        if (tokens.payout(payout).orElseThrow().readyAt() <= bridge.now()) {
          assertPaysOnce(algo, CAPACITY, holder.address(), releasing(payout, holder.address()));
          send(algo, CAPACITY);
          gain += CAPACITY;
        }
      }
      bridge.run(bridge.inbox().pause(bridge.guardian(), peer.chain()));
      for (BridgeAddress payout : tokens.payouts()) {
        bridge.run(client.cancel(bridge.admin(), payout));
      }
      assertEquals(ESCROW, available(algo));
      return gain;
    }

    /** Returns for how many seconds one ALGO waits after half of the escrow has been requested. */
    final long waitBehindALargeExit() throws IOException {
      assertEquals(7 * DAY, waitOf(ESCROW / 2));
      return waitOf(ALGO);
    }

    /** Executes a transfer to the holder, and returns for how many seconds its payout waits. */
    final long waitOf(long amount) throws IOException {
      long before = balance(algo, holder.address());
      TokenEvent event = events(executing(arrival(algo, amount, holder.address()))).getLast();
      if (event instanceof TokenEvent.Delayed delayed) {
        return delayed.readyAt() - bridge.now();
      }
      assertEquals(before + amount, balance(algo, holder.address()));
      return 0;
    }
  }
}
