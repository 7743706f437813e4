package dev.mallard.operations.flow.audit;

import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteAccounts.Omitted;
import dev.mallard.operations.family.model.audit.RouteAccounts.Payment;
import dev.mallard.operations.family.model.audit.RouteAccounts.Sent;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the token route records which an audit omits to bound its memory cause no false
 * finding, and hide no newer forgery.
 */
final class RouteMatchTest {
  private static final BridgeAddress ACCOUNT = BridgeAddress.ZERO;
  private static final Omitted NONE = Omitted.NONE;
  private static final Map<Long, Sent> SENT = Map.of(1L, sent(1), 2L, sent(2));

  private static Sent sent(long index) {
    MessageId id = new MessageId(new StreamId(new RsmId(1), new RsmId(2)), index);
    return new Sent(new RouteTransfer(id, ONE, ACCOUNT, ACCOUNT), Hash32.ZERO, ACCOUNT);
  }

  private static RouteAccounts route(
      Map<Long, Sent> sent, List<Payment> payments, Omitted omitted) {
    return new RouteAccounts(
        ACCOUNT,
        new RouteCustody(RouteMode.ERC7802, ACCOUNT, 18),
        TokenMetadata.UNKNOWN,
        new RouteRoles(ACCOUNT, Optional.empty(), Optional.empty()),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        sent,
        payments,
        Map.of(),
        omitted);
  }

  /**
   * Creates payouts or refunds for the transfers 0, 1 and 2, and returns the indexes of those that
   * the audit finds to be forged.
   */
  private static List<Long> forged(boolean isRefund, Omitted own, Omitted peer) {
    List<Payment> payments =
        Stream.of(0L, 1L, 2L)
            .map(index -> new Payment(index, isRefund, ACCOUNT, ONE, Optional.empty()))
            .toList();
    return new RouteMatch(route(SENT, payments, own), route(Map.of(), List.of(), peer))
        .forged().keySet().stream().map(Payment::index).sorted().toList();
  }

  private static List<String> failed(Omitted own, Omitted peer) {
    return new RouteMatch(route(SENT, List.of(), own), route(Map.of(), List.of(), peer))
        .awaitingRejection(2, 2).stream().map(RouteReport.Unsettled::transfer).toList();
  }

  @Test
  void aPaymentIsNotForgedBecauseItsCauseWasOmitted() {
    assertEquals(List.of(0L, 1L, 2L), forged(false, NONE.withSent(1), NONE));
    assertEquals(List.of(0L, 2L), forged(false, NONE, NONE.withSent(1)));
    assertEquals(List.of(0L, 1L, 2L), forged(true, NONE, NONE.withSent(1)));
    assertEquals(List.of(0L, 2L), forged(true, NONE.withSent(1), NONE));
    assertEquals(List.of(0L, 2L), forged(true, NONE, NONE.withRejected(1)));
  }

  @Test
  void aForgedPayoutHidesNoTransferWithItsIndex() {
    List<Payment> payouts =
        List.of(
            new Payment(1, false, ACCOUNT, ONE, Optional.empty()),
            new Payment(2, false, ACCOUNT, ONE.add(ONE), Optional.empty()));
    var match = new RouteMatch(route(SENT, List.of(), NONE), route(Map.of(), payouts, NONE));
    assertEquals(
        List.of("1-2-2"),
        match.inFlight(0, 0).stream().map(RouteReport.Unsettled::transfer).toList());
  }

  @Test
  void aTransferHasNotFailedBecauseItsPaymentWasOmitted() {
    assertEquals(List.of("1-2-1", "1-2-2"), failed(NONE, NONE));
    assertEquals(List.of("1-2-2"), failed(NONE.withPayment(1, true), NONE));
    assertEquals(List.of("1-2-2"), failed(NONE, NONE.withPayment(1, false)));
    assertEquals(List.of("1-2-2"), failed(NONE, NONE.withRejected(1)));
  }
}
