package dev.mallard.family.deliver;

import dev.mallard.bundle.BundleSource;
import dev.mallard.chain.MessageId;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.List;

/** A family's operation for delivering messages without the destination's validators. */
@FunctionalInterface
public interface Deliveries {
  /**
   * Connects to the target's destination. The nodes may be of either chain, and are not trusted.
   */
  SelfDelivery open(
      ChainDescriptor destination,
      AccountKey payer,
      MessageId target,
      List<? extends BundleSource> nodes)
      throws IOException;
}
