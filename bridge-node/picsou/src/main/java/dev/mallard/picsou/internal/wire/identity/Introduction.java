package dev.mallard.picsou.internal.wire.identity;

import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import java.util.List;

/**
 * The statement with which a node identifies itself in the peer handshake.
 *
 * @param rsm the chain that the node validates; the signature identifies the validator
 * @param called the peer that the node intends to reach, or {@link #anyValidator} if the connection
 *     is only for peer discovery
 * @param signsFor the Inboxes of the node's own chain and of all chains that it serves, sorted by
 *     {@link SigningDomain#ordered}. Two nodes communicate only about the chains for which they
 *     name the same Inbox
 */
public record Introduction(RsmId rsm, ReplicaId called, List<SigningDomain> signsFor) {
  /**
   * The maximum number of chains that a node can list in its handshake, counting its own chain and
   * those connected to it.
   */
  public static final int DOMAINS_MAX = 32;

  public Introduction {
    signsFor = List.copyOf(signsFor);
    if (signsFor.isEmpty() || signsFor.size() > DOMAINS_MAX) {
      throw new IllegalArgumentException(
          "a node serves 1 to " + DOMAINS_MAX + " chains, not " + signsFor.size());
    }
  }

  /**
   * Returns a wildcard id that stands for any validator of the given chain. A node names it as the
   * intended peer when it connects only for peer discovery.
   */
  public static ReplicaId anyValidator(RsmId rsm) {
    return new ReplicaId(rsm, BridgeAddress.ZERO);
  }

  /**
   * Returns whether the connection is only for peer discovery, that is, for exchanging node
   * addresses.
   */
  public boolean isDiscovery() {
    return called.key().equals(BridgeAddress.ZERO);
  }
}
