package dev.mallard.deliver;

import dev.mallard.bundle.EntriesCodec;
import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.OutboxEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Puts held bundles together for one transaction: all their entries, and the last one's certificate
 * ([DLV-1]). How much gas that takes only the chain knows.
 */
public final class DeliveryAssembly {
  private final DeliveryLimits limits;
  private final long bytesMax;
  private final List<OutboxEntry> entries = new ArrayList<>();
  private long entriesBytes;
  private Optional<CertifiedBundle> first = Optional.empty();
  private Optional<CertifiedBundle> last = Optional.empty();

  /** An empty one, for a chain that takes so many bytes of entries at once. */
  public DeliveryAssembly(DeliveryLimits limits, long bytesMax) {
    this.limits = limits;
    this.bytesMax = bytesMax;
  }

  /**
   * Takes the next bundle; false when there is no room for it any more, or others certify it than
   * those before ([EPOCH-1]). The first one always fits.
   */
  public boolean add(CertifiedBundle bundle) {
    if (last.filter(one -> !one.header().epoch().equals(bundle.header().epoch())).isPresent()) {
      return false;
    }
    List<OutboxEntry> more =
        EntriesCodec.decode(
                bundle.body().encoded(), bundle.header().firstIndex(), bundle.header().entryCount())
            .orElseThrow(() -> new IllegalStateException("a held bundle cannot be read"));
    long bytes = entriesBytes + more.stream().mapToLong(DeliveryCost::bytes).sum();
    boolean fits = entries.size() + more.size() <= limits.entriesMax() && bytes <= bytesMax;
    if (last.isPresent() && !fits) {
      return false;
    }
    entries.addAll(more);
    entriesBytes = bytes;
    first = first.or(() -> Optional.of(bundle));
    last = Optional.of(bundle);
    return true;
  }

  /** The last bundle; empty if none was added. */
  public Optional<CertifiedBundle> last() {
    return last;
  }

  /**
   * The delivery; at least one bundle was added.
   *
   * @param certificate of the last one: its own, or by others who say the same ([EPOCH-8])
   */
  public Delivery delivery(Certificate certificate) {
    CertifiedBundle from = first.orElseThrow();
    Attestation said = certificate.attestation();
    return new Delivery(
        said.stream(),
        from.sequence() - 1,
        from.header().accBefore(),
        entries,
        said.epoch(),
        said.sequence(),
        said.header(),
        Bytes.wrap(certificate.signers().toByteArray()),
        Bytes.concatenate(
            certificate.signatures().stream().map(Signature::compact).toArray(Bytes[]::new)));
  }
}
