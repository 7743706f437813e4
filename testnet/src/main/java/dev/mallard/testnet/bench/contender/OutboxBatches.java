package dev.mallard.testnet.bench.contender;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.testnet.bench.cluster.Batches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Generates messages as an Outbox sends them: one entry for each message, or several if it exceeds
 * the payload limit. A batch is a full bundle within {@link BundleLimits#V1}.
 */
final class OutboxBatches extends Batches {
  /** The maximum payload of an entry, equal to the Outbox contract's constant of the same name. */
  private static final int PAYLOAD_BYTES_MAX = 8_192;

  private final int entriesPerMessage;

  OutboxBatches(int messageBytes) {
    super(entryBytes(messageBytes), entriesPerBundle(entryBytes(messageBytes)));
    this.entriesPerMessage = Math.ceilDiv(messageBytes, PAYLOAD_BYTES_MAX);
  }

  private static int entryBytes(int messageBytes) {
    return Math.ceilDiv(messageBytes, Math.ceilDiv(messageBytes, PAYLOAD_BYTES_MAX));
  }

  private static int entriesPerBundle(int entryBytes) {
    OutboxEntry any = entry(1, 0, Bytes.wrap(new byte[entryBytes]));
    return BundleLimits.V1.cut(Collections.nCopies(BundleLimits.V1.entriesMax(), any), 0);
  }

  @Override
  public long messagesUpTo(long number) {
    return super.messagesUpTo(number) / entriesPerMessage;
  }

  @Override
  public long entriesUpTo(long number) {
    return super.messagesUpTo(number) + tablesUpTo(number);
  }

  @Override
  public List<OutboxEntry> entries(long number) {
    if (isTable(number)) {
      return super.entries(number);
    }
    byte[] batch = batch(number).toArrayUnsafe();
    long index = entriesUpTo(number - 1);
    List<OutboxEntry> entries = new ArrayList<>(messages());
    for (int at = 0; at < batch.length; at += messageBytes()) {
      entries.add(
          entry(++index, 0, Bytes.wrap(Arrays.copyOfRange(batch, at, at + messageBytes()))));
    }
    return entries;
  }

  @Override
  public boolean matches(long number, Bytes received, ByteBuffer scratch) {
    List<OutboxEntry> expected = entries(number);
    List<OutboxEntry> read =
        EntriesCodec.decode(received, expected.getFirst().index(), expected.size())
            .orElse(List.of());
    boolean matches = !read.isEmpty();
    for (int i = 0; matches && i < read.size(); i++) {
      matches =
          Arrays.equals(
              read.get(i).payload().toArrayUnsafe(), expected.get(i).payload().toArrayUnsafe());
    }
    return matches;
  }
}
