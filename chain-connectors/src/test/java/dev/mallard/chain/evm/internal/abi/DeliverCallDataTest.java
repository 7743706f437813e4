package dev.mallard.chain.evm.internal.abi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class DeliverCallDataTest {
  private static final Bytes PARTY = Bytes.repeat((byte) 0xfe, 20);
  private static final BigInteger FEE_MAX = BigInteger.TWO.pow(96).subtract(BigInteger.ONE);

  @Test
  void theEncodingEqualsThatOfTheGeneratedWrapper() {
    List<OutboxEntry> entries = new ArrayList<>();
    for (int size : new int[] {0, 1, 31, 32, 33, 64, 500}) {
      entries.add(
          new OutboxEntry(
              entries.size() + 1,
              PARTY,
              PARTY.not(),
              0xffff_ffffL - size,
              255 - entries.size(),
              -size,
              FEE_MAX.shiftRight(size),
              Bytes.repeat((byte) 0x81, size)));
      Delivery delivery = delivery(entries);
      CertificateCallData signed =
          CertificateCallData.of(delivery.signers(), delivery.signatures());
      Inbox.Certificate certificate =
          new Inbox.Certificate(
              BigInteger.ONE,
              BigInteger.TEN,
              delivery.header().toBytes(),
              signed.signers().toArray(),
              signed.signatures().toArray());
      assertEquals(
          BridgeAbi.INBOX
              .deliver(
                  BigInteger.TWO, entries.stream().map(InboxCalls::entry).toList(), certificate)
              .encodeFunctionCall(),
          InboxCalls.deliver(delivery));
    }
  }

  @Test
  void aFieldThatDoesNotFitIsRejected() {
    for (OutboxEntry entry :
        List.of(
            new OutboxEntry(1, Bytes.of(1), PARTY, 0, 0, 0, FEE_MAX, Bytes.EMPTY),
            new OutboxEntry(1, PARTY, PARTY, 1L << 32, 0, 0, FEE_MAX, Bytes.EMPTY),
            new OutboxEntry(1, PARTY, PARTY, 0, 256, 0, FEE_MAX, Bytes.EMPTY),
            new OutboxEntry(1, PARTY, PARTY, 0, 0, 0, FEE_MAX.add(BigInteger.ONE), Bytes.EMPTY))) {
      Delivery delivery = delivery(List.of(entry));
      assertThrows(IllegalArgumentException.class, () -> DeliverCallData.of(delivery));
    }
  }

  private static Delivery delivery(List<OutboxEntry> entries) {
    return new Delivery(
        new StreamId(new RsmId(2), new RsmId(3)),
        0,
        Hash32.ZERO,
        entries,
        Epoch.FIRST,
        10,
        BridgeAbi.SENT,
        Bytes.of(7),
        Bytes.repeat((byte) 0x91, 3 * 64));
  }
}
