package dev.mallard.certify;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.Comparator;
import java.util.List;

/**
 * Where a signature counts: certificates for a chain are bound to its id and its Inbox ([CERT-1]).
 */
public record SigningDomain(RsmId chain, BridgeAddress inbox) {

  /** A chain without contracts has no Inbox to name: its id stands in the address' place. */
  public static SigningDomain ofLedger(RsmId chain) {
    return new SigningDomain(chain, chain.asAddress());
  }

  /** By ascending chain id: the order in which nodes name them. */
  public static List<SigningDomain> ordered(List<SigningDomain> domains) {
    return domains.stream().sorted(Comparator.comparing(SigningDomain::chain)).toList();
  }

  /** {@code "0x... of chain 31337"}. */
  @Override
  public String toString() {
    return "Inbox " + inbox + " of chain " + chain;
  }
}
