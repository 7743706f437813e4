package dev.mallard.chain.algorand;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import java.net.URI;
import java.util.List;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Where a connector finds an Algorand network and the bridge's applications on it.
 *
 * @param algodUrls the algods, in order of preference; each is trusted to follow the consensus
 * @param token the API token of the first algod; empty if it needs none
 * @param genesisHash the hash that identifies the network
 * @param deploymentRound a round before the Outbox's first entry
 */
public record AlgorandOptions(
    List<URI> algodUrls,
    String token,
    Bytes32 genesisHash,
    long outbox,
    long inbox,
    long registry,
    long deploymentRound) {
  public AlgorandOptions {
    algodUrls = List.copyOf(algodUrls);
    if (algodUrls.isEmpty()) {
      throw new IllegalArgumentException("a connector needs at least one algod");
    }
  }

  /** Omits the token and the URLs, which may hold credentials. */
  @Override
  public String toString() {
    return "AlgorandOptions[genesisHash="
        + genesisHash.toBase64String()
        + ", outbox="
        + outbox
        + ", inbox="
        + inbox
        + ", registry="
        + registry
        + "]";
  }

  /**
   * Returns the API token to use if an algod's URL contains none. Only the first algod gets the
   * configured token, because the others may belong to other operators.
   */
  public String tokenOf(URI url) {
    return url.equals(algodUrls.getFirst()) ? token : "";
  }

  List<Algod> algods() {
    return algodUrls.stream().map(url -> new Algod(url, tokenOf(url), Algod.TIMEOUT)).toList();
  }

  BridgeApps apps() {
    return BridgeApps.of(outbox, inbox, registry);
  }
}
