package dev.mallard.evm.message;

import dev.mallard.bundle.BundlePage;
import dev.mallard.bundle.BundleSource;
import dev.mallard.bundle.EntriesCodec;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.deliver.DeliveryAssembly;
import dev.mallard.deliver.DeliveryLimits;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Collects the bundles of one delivery transaction from one untrusted node. One use. */
final class BundleFetch {
  /** Only the number of entries matters here; gas limits a transaction long before. */
  private static final DeliveryLimits LIMITS = new DeliveryLimits(256, 1, 1);

  private final BundleSource node;
  private final MessageId target;
  private final long gasMax;
  private final DeliveryAssembly assembly =
      new DeliveryAssembly(LIMITS, BundleLimits.V1.payloadBytesMax());
  private long count;
  private long sequence;
  private long entriesGas;

  /**
   * @param count of the Inbox before the transaction, and {@code sequence} its last bundle
   * @param gasMax of a transaction
   */
  BundleFetch(BundleSource node, MessageId target, long count, long sequence, long gasMax) {
    this.node = node;
    this.target = target;
    this.count = count;
    this.sequence = sequence;
    this.gasMax = gasMax;
  }

  /**
   * As many bundles as fit, up to the one with the target.
   *
   * @throws IOException with why the node has not even one
   */
  Delivery delivery() throws IOException {
    BundlePage page = node.bundles(target.stream(), sequence + 1);
    if (page.bundles().isEmpty()) {
      throw new IOException(
          page.next() == BundlePage.Next.PRUNED
              ? "has pruned message " + next() + "; ask another node of either chain"
              : "has no certificate for message "
                  + next()
                  + " yet; validators certify it once its block is final");
    }
    while (addAll(page) && page.next() == BundlePage.Next.MORE) {
      page = node.bundles(target.stream(), sequence + 1);
    }
    return assembly.delivery(assembly.last().orElseThrow().proof());
  }

  /** Whether the next page is wanted. */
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
    long gas = entriesGas;
    for (OutboxEntry entry : entries.get()) {
      gas += Math.min(DeliveryCost.gas(entry), gasMax);
    }
    BitSet signers = bundle.proof().signers();
    long certificateGas = DeliveryCost.certificateGas(signers.length(), signers.cardinality());
    if ((assembly.last().isPresent() && gas + certificateGas > gasMax) || !assembly.add(bundle)) {
      return false;
    }
    entriesGas = gas;
    count = header.lastIndex();
    sequence = header.sequence();
    return true;
  }

  private MessageId next() {
    return new MessageId(target.stream(), count + 1);
  }
}
