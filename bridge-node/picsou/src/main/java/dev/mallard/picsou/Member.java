package dev.mallard.picsou;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;

/**
 * One replica of a cluster.
 *
 * @param id the {@linkplain MemberKey#id id of its key}
 * @param stake its weight in quorums, and its share of the sending; not negative
 * @param endpoint the {@code host:port} at which the replicas of both clusters reach it
 */
public record Member(String id, long stake, String endpoint) {
  public Member {
    try {
      id = BridgeAddress.fromHex(id).toHex();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "a member's id is its MemberKey.id(), got '" + id + "'", e);
    }
    if (stake < 0) {
      throw new IllegalArgumentException("member " + id + " has the negative stake " + stake);
    }
    endpoint = parse(endpoint).toString();
  }

  static Endpoint parse(String endpoint) {
    return Endpoint.parse(endpoint)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "an endpoint must be host:port, with a port from 1 to 65535, got '"
                    + endpoint
                    + "'"));
  }
}
