package dev.mallard.node.api;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;

/**
 * Fake on-chain details for the messages of {@link FakeMessageIndex}. A message's index selects the
 * scenario.
 */
final class FakeDetails {
  /**
   * The index of a message whose payload on the fake chain differs from the node's record of it, as
   * after a reorg.
   */
  static final long REORGED = 2;

  static final long UNKNOWN = 3;
  static final long CHAIN_UNREACHABLE = 4;

  private FakeDetails() {}

  static Optional<MessageDetails> read(MessageId id) throws IOException {
    if (id.index() == CHAIN_UNREACHABLE) {
      throw new IOException("http://secret:8545 is unreachable");
    }
    Bytes payload = FakeMessageIndex.TRANSFER.head();
    OutboxEntry entry =
        new OutboxEntry(
            id.index(),
            FakeMessageIndex.SENDER,
            FakeMessageIndex.SENDER,
            150_000,
            OutboxEntry.KEEP,
            0,
            BigInteger.valueOf(7),
            id.index() == REORGED ? payload.not() : payload);
    return id.index() == UNKNOWN
        ? Optional.empty()
        : Optional.of(
            new MessageDetails(
                entry,
                Optional.of(FakeMessageIndex.ACCOUNT),
                new MessageDetails.Cost(21_000, Optional.of(BigInteger.valueOf(3)), 1),
                Optional.of(new MessageDetails.Cost(90_000, Optional.empty(), 4)),
                Optional.of(Bytes.of(1)),
                OptionalLong.of(2_000_000_000),
                Optional.of(new MessageDetails.GatewayFailure(Hash32.ZERO, Bytes.of(1, 2, 3, 4))),
                Optional.empty()));
  }
}
