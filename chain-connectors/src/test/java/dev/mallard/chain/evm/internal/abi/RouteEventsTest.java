package dev.mallard.chain.evm.internal.abi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.web3j.abi.datatypes.Event;

final class RouteEventsTest {
  private static final BridgeAddress ROUTE = BridgeAddress.fromHex("0x" + "ab".repeat(20));
  private static final BlockHead BLOCK =
      new BlockHead(new BlockRef(9, Hash32.ZERO), Hash32.ZERO, 1_000);
  private static final long THIRD = TransferDelay.routeId(ROUTE, 3);

  private static LogRecord log(Event event, long first, long second, long... data) {
    List<Bytes> words =
        LongStream.of(data).mapToObj(word -> Bytes.wrap(BridgeAbi.topic(word).toBytes())).toList();
    return new LogRecord(
        BLOCK.ref(),
        Hash32.ZERO,
        0,
        0,
        ROUTE,
        List.of(BridgeAbi.topic(event), BridgeAbi.topic(first), BridgeAbi.topic(second)),
        new AbiReader(Bytes.concatenate(words).toArray()));
  }

  private static Optional<InboxEvent> decode(Event event, long first, long second, long... data) {
    return RouteEvents.decode(log(event, first, second, data), BLOCK);
  }

  private static Optional<InboxEvent> delayed(boolean isRefund, TransferDelay delay) {
    return Optional.of(new InboxEvent.TransferDelayed(BLOCK, Hash32.ZERO, 7, isRefund, delay));
  }

  @Test
  void aDelayNamesItsCauseAndWhetherItIsARefund() {
    assertEquals(
        delayed(false, new TransferDelay(THIRD, TransferDelay.State.LIMIT, 1_060_000)),
        decode(TokenRoute.TRANSFERDELAYED_EVENT, 2, 7, 3, 1_060));
    assertEquals(
        delayed(true, new TransferDelay(THIRD, TransferDelay.State.PAUSE, 0)),
        decode(TokenRoute.REFUNDDELAYED_EVENT, 2, 7, 3, 1_000));
    assertEquals(
        delayed(true, TransferDelay.forVerifier(THIRD)),
        decode(TokenRoute.REFUNDDELAYED_EVENT, 2, 7, 3, TransferDelay.AWAITS_VERIFIER_SECONDS));
    assertEquals(
        delayed(true, TransferDelay.paidAtOnce(ROUTE)),
        decode(TokenRoute.TRANSFERREFUNDED_EVENT, 2, 7));
  }

  @Test
  void aMalformedEventIsDropped() {
    assertEquals(Optional.empty(), decode(TokenRoute.TRANSFERDELAYED_EVENT, 2, 7));
    assertEquals(Optional.empty(), decode(TokenRoute.TRANSFERRELEASED_EVENT, 2, 0));
    assertEquals(Optional.empty(), decode(TokenRoute.TRANSFERRELEASED_EVENT, 2, -1));
    assertEquals(Optional.empty(), decode(TokenRoute.DELAYEDRELEASED_EVENT, 0, 0));
    assertEquals(
        Optional.empty(),
        decode(TokenRoute.DELAYEDRELEASED_EVENT, TransferDelay.ROUTE_NUMBER_MAX + 1, 0));
  }

  @Test
  void onlyAnEventWithoutAChainConcernsEveryStream() {
    Hash32 other = BridgeAbi.topic(5);
    assertTrue(RouteEvents.mayConcern(log(TokenRoute.TRANSFERRELEASED_EVENT, 5, 7), other));
    assertFalse(RouteEvents.mayConcern(log(TokenRoute.TRANSFERRELEASED_EVENT, 2, 7), other));
    assertTrue(RouteEvents.mayConcern(log(TokenRoute.PAYOUTCONFIRMED_EVENT, 2, 0), other));
  }

  @Test
  void withoutARouteThereIsNoQuery() {
    assertEquals(Optional.empty(), new RouteEvents(List.of()).filter());
  }

  @Test
  void aTagIsPartOfTheWireFormat() {
    BridgeAddress route = BridgeAddress.fromHex("0x" + "00".repeat(15) + "01" + "00000002");
    assertEquals(0x4000_0021_0000_0003L, TransferDelay.routeId(route, 3));
  }
}
