package dev.mallard.picsou.internal.sign;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.Comparator;
import java.util.List;

/**
 * The domain in which a signature is valid. Certificates for a chain are bound to its chain id and
 * its Inbox address ([CERT-1]).
 */
public record SigningDomain(RsmId chain, BridgeAddress inbox) {

  /**
   * Returns the domain of a ledger. A ledger has no Inbox contract, so its chain id takes the place
   * of the address.
   */
  public static SigningDomain ofLedger(RsmId chain) {
    return new SigningDomain(chain, chain.asAddress());
  }

  /**
   * Returns the domains sorted by ascending chain id, the order in which nodes list them in the
   * handshake.
   */
  public static List<SigningDomain> ordered(List<SigningDomain> domains) {
    return domains.stream().sorted(Comparator.comparing(SigningDomain::chain)).toList();
  }

  /** Returns a description such as {@code "Inbox 0x... of chain 31337"}. */
  @Override
  public String toString() {
    return "Inbox " + inbox + " of chain " + chain;
  }
}
