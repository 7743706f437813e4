package dev.mallard.picsou.internal.certify;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import java.util.List;

/** The result of verifying a bundle received from a peer ([RECV-1]). */
public sealed interface BundleVerdict {
  /**
   * The bundle passed all checks.
   *
   * @param entries the entries that were decoded during verification
   */
  record Verified(CertifiedBundle bundle, List<OutboxEntry> entries) implements BundleVerdict {
    public Verified {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The validator set that certified the bundle is no longer trusted, or the bundle was re-signed
   * by a later set that is not known yet. The current validators may re-sign the bundle
   * ([EPOCH-8]).
   */
  record Untrusted() implements BundleVerdict {}

  /** The bundle is invalid, and {@code fault} names the first check that failed. */
  record Refused(PeerFault fault) implements BundleVerdict {}
}
