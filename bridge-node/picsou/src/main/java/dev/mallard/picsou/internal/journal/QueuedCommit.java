package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A commit that is waiting to be written.
 *
 * @param bytes an estimate of the size that the commit adds to a batch
 * @param future the future that {@link Journal#commit} returns
 */
public record QueuedCommit(List<StoreWrite> writes, long bytes, CompletableFuture<Void> future) {
  private static final long FIXED_BYTES = 256;

  public QueuedCommit {
    writes = List.copyOf(writes);
  }

  /** Creates a commit of the given writes, with an estimated size and a new future. */
  public static QueuedCommit of(List<StoreWrite> writes) {
    long bytes = 0;
    for (StoreWrite write : writes) {
      bytes += FIXED_BYTES + variableBytes(write);
    }
    return new QueuedCommit(writes, bytes, new CompletableFuture<>());
  }

  private static long variableBytes(StoreWrite write) {
    return switch (write) {
      case StoreWrite.Outbound outbound -> outbound.body().sizeBytes();
      case StoreWrite.OutboundCertified certified -> sizeBytes(certified.certificate());
      case StoreWrite.QuackFrontier frontier -> 96L * frontier.acks().size();
      case StoreWrite.Stakes stakes -> 64L * stakes.start().table().size();
      case StoreWrite.Inbound(var bundle) -> bundle.body().sizeBytes() + sizeBytes(bundle.proof());
      default -> 0;
    };
  }

  private static long sizeBytes(Certificate certificate) {
    return FIXED_BYTES + (long) Signature.BYTES * certificate.signatures().size();
  }
}
