package dev.mallard.picsou.internal.deliver;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Combines consecutive bundles into one delivery transaction: all their entries, and the last
 * bundle's certificate ([DLV-1]). It limits entries and bytes but not gas, which only the chain can
 * estimate.
 */
public final class DeliveryAssembly {
  private static final long LARGE_BUNDLE_BYTES = 1 << 20;

  private final DeliveryLimits limits;
  private final long bytesMax;
  private final List<OutboxEntry> entries = new ArrayList<>();
  private long entriesBytes;
  private long lastBundleBytes;
  private Optional<CertifiedBundle> first = Optional.empty();
  private Optional<CertifiedBundle> last = Optional.empty();

  /**
   * Creates an empty assembly.
   *
   * @param bytesMax the maximum size of the entries that the chain accepts in one transaction
   */
  public DeliveryAssembly(DeliveryLimits limits, long bytesMax) {
    this.limits = limits;
    this.bytesMax = bytesMax;
  }

  /**
   * Appends the next bundle. The first bundle is always accepted.
   *
   * @return false if the bundle would exceed a limit, or belongs to another epoch than the previous
   *     bundle ([EPOCH-1])
   */
  public boolean add(CertifiedBundle bundle) {
    if (last.filter(previous -> !previous.header().epoch().equals(bundle.header().epoch()))
        .isPresent()) {
      return false;
    }
    List<OutboxEntry> bundleEntries =
        EntriesCodec.decode(
                bundle.body().encoded(), bundle.header().firstIndex(), bundle.header().entryCount())
            .orElseThrow(() -> new IllegalStateException("a held bundle cannot be read"));
    long bytes = entriesBytes + bundleEntries.stream().mapToLong(DeliveryCost::bytes).sum();
    boolean fits =
        entries.size() + bundleEntries.size() <= limits.entriesMax() && bytes <= bytesMax;
    if (last.isPresent() && !fits) {
      return false;
    }
    entries.addAll(bundleEntries);
    lastBundleBytes = bytes - entriesBytes;
    entriesBytes = bytes;
    first = first.or(() -> Optional.of(bundle));
    last = Optional.of(bundle);
    return true;
  }

  /**
   * Returns whether the last bundle was large and another of its size would not fit, so that the
   * next one is not worth reading from disk.
   */
  public boolean isNearlyFull() {
    return lastBundleBytes >= LARGE_BUNDLE_BYTES && entriesBytes + lastBundleBytes > bytesMax;
  }

  /** Returns the last bundle added, or empty if there is none. */
  public Optional<CertifiedBundle> last() {
    return last;
  }

  /**
   * Builds the delivery. At least one bundle must have been added.
   *
   * @param certificate the last bundle's certificate: the original, or one that a later validator
   *     set has re-signed ([EPOCH-8])
   */
  public Delivery delivery(Certificate certificate) {
    CertifiedBundle from = first.orElseThrow();
    Attestation attestation = certificate.attestation();
    return new Delivery(
        attestation.stream(),
        from.sequence() - 1,
        from.header().accBefore(),
        entries,
        attestation.epoch(),
        attestation.sequence(),
        attestation.header(),
        Bytes.wrap(certificate.signers().toByteArray()),
        Bytes.concatenate(
            certificate.signatures().stream().map(Signature::compact).toArray(Bytes[]::new)));
  }
}
