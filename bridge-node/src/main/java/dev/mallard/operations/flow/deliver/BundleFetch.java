package dev.mallard.operations.flow.deliver;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.deliver.DeliveryAssembly;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fetches the bundles for one delivery transaction from one untrusted node. An instance is used
 * once.
 */
public final class BundleFetch {
  /** The destination's limit on one delivery. The first bundle is taken even if it exceeds that. */
  @FunctionalInterface
  public interface Capacity {
    /** Returns whether the entries fit, with a certificate of the given signers. */
    boolean fits(List<OutboxEntry> entries, BitSet signers);
  }

  /**
   * Limits a delivery to 256 entries; the other two values are unused here. A destination's
   * capacity is normally lower.
   */
  private static final DeliveryLimits LIMITS = new DeliveryLimits(256, 1, 1);

  private final BundleSource node;
  private final MessageId target;
  private final Capacity capacity;
  private final List<OutboxEntry> taken = new ArrayList<>();
  private final DeliveryAssembly assembly =
      new DeliveryAssembly(LIMITS, BundleLimits.V1.payloadBytesMax());
  private long count;
  private long sequence;

  /**
   * Creates a fetch that continues from the Inbox's position.
   *
   * @param count the Inbox's entry count before the transaction
   * @param sequence the number of the last bundle that the Inbox has accepted
   */
  public BundleFetch(
      BundleSource node, MessageId target, long count, long sequence, Capacity capacity) {
    this.node = node;
    this.target = target;
    this.count = count;
    this.sequence = sequence;
    this.capacity = capacity;
  }

  /**
   * Returns a delivery with as many bundles as fit into a transaction, up to the bundle that
   * contains the target message.
   *
   * @throws IOException with the reason, if the node does not supply the next bundle
   */
  public Delivery delivery() throws IOException {
    BundlePage page = node.bundles(target.stream(), sequence + 1);
    if (page.bundles().isEmpty()) {
      throw new IOException(
          page.next() == BundlePage.Next.PRUNED
              ? "has pruned message " + next() + "; try another node of either chain"
              : "has no certificate for message "
                  + next()
                  + " yet; validators certify it once its block is final");
    }
    while (addAll(page) && page.next() == BundlePage.Next.MORE) {
      page = node.bundles(target.stream(), sequence + 1);
    }
    return assembly.delivery(assembly.last().orElseThrow().proof());
  }

  /**
   * Adds the bundles of one response from the node to the delivery, and returns whether to request
   * more.
   */
  private boolean addAll(BundlePage page) throws IOException {
    for (CertifiedBundle bundle : page.bundles()) {
      if (!add(bundle) || count >= target.index()) {
        return false;
      }
    }
    return !page.bundles().isEmpty();
  }

  private boolean add(CertifiedBundle bundle) throws IOException {
    BundleHeader header = bundle.header();
    Optional<List<OutboxEntry>> entries =
        EntriesCodec.decode(bundle.body().encoded(), count + 1, header.entryCount());
    if (entries.isEmpty()
        || header.firstIndex() != count + 1
        || header.sequence() != sequence + 1) {
      throw new IOException("serves a bundle that does not begin with message " + next());
    }
    List<OutboxEntry> all = Stream.concat(taken.stream(), entries.get().stream()).toList();
    if ((!taken.isEmpty() && !capacity.fits(all, bundle.proof().signers()))
        || !assembly.add(bundle)) {
      return false;
    }
    taken.addAll(entries.get());
    count = header.lastIndex();
    sequence = header.sequence();
    return true;
  }

  private MessageId next() {
    return new MessageId(target.stream(), count + 1);
  }
}
