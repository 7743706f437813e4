package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.TransferDelay.AWAITS_VERIFIER_SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.TypedData;
import dev.mallard.chain.model.Payout;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class PayoutReaderTest {

  private static final PayoutReader BRIDGE =
      PayoutReader.ofBridge(new RsmId(1), BridgeAddress.ZERO);
  private static final PayoutReader ROUTE = PayoutReader.ofRoute(new RsmId(1), BridgeAddress.ZERO);

  private static Optional<Payout> read(PayoutReader reader, long readyAt, long amount)
      throws IOException {
    var words = LongStream.of(5, readyAt, 6, 2, amount).mapToObj(TypedData::word).map(Bytes::wrap);
    return reader.waiting(3).decode(Bytes.concatenate(words.toList()).toArray());
  }

  @Test
  void anEndedPayoutIsAbsentAndAnEmptyResultIsMalformed() throws IOException {
    assertEquals(Optional.empty(), read(BRIDGE, 0, 0));
    assertThrows(IOException.class, () -> BRIDGE.waiting(3).decode(new byte[0]));
  }

  @Test
  void aConfirmedPayoutIsDueAlthoughItHasNoReleaseTime() throws IOException {
    Payout confirmed = read(ROUTE, 0, 9).orElseThrow();
    assertEquals(Optional.empty(), confirmed.readyAt());
    assertEquals(Optional.of(Instant.EPOCH), confirmed.dueAt());
  }

  @Test
  void onlyARoutesPayoutAwaitsAVerifier() throws IOException {
    Payout unconfirmed = read(ROUTE, AWAITS_VERIFIER_SECONDS, 9).orElseThrow();
    assertTrue(unconfirmed.awaitsVerifier());
    assertEquals(Optional.empty(), unconfirmed.dueAt());
    assertFalse(read(BRIDGE, AWAITS_VERIFIER_SECONDS, 9).orElseThrow().awaitsVerifier());
  }

  @Test
  void theUnboundedWaitOfVersion1IsCapped() throws IOException {
    assertEquals(
        Optional.of(Instant.parse("9999-12-31T23:59:59Z")),
        read(BRIDGE, -1, 9).orElseThrow().dueAt());
  }
}
