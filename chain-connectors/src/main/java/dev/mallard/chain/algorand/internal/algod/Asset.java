package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.transactions.Address;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The parameters of an Algorand Standard Asset.
 *
 * @param name the issuer's text; algod leaves it empty if it is not printable, and the symbol too
 * @param manager the account that may change the roles, and destroy the asset
 */
public record Asset(
    Address creator,
    BigInteger total,
    int decimals,
    String name,
    String symbol,
    Bytes metadataHash,
    boolean isFrozenByDefault,
    Optional<Address> manager,
    Optional<Address> reserve,
    Optional<Address> freeze,
    Optional<Address> clawback) {
  private static final int DECIMALS_MAX = 19;

  static Asset of(Json json) {
    Json params = json.object("params");
    if (params.uint63("decimals") > DECIMALS_MAX) {
      throw new IllegalArgumentException("an asset has more than 19 decimals");
    }
    return new Asset(
        Address.parse(params.text("creator")),
        params.unsigned("total"),
        (int) params.uint63("decimals"),
        params.has("name") ? params.text("name") : "",
        params.has("unit-name") ? params.text("unit-name") : "",
        params.has("metadata-hash") ? params.bytes("metadata-hash") : Bytes.EMPTY,
        params.isTrue("default-frozen"),
        role(params, "manager"),
        role(params, "reserve"),
        role(params, "freeze"),
        role(params, "clawback"));
  }

  private static Optional<Address> role(Json params, String name) {
    return params.has(name)
        ? Optional.of(Address.parse(params.text(name))).filter(account -> !account.bytes().isZero())
        : Optional.empty();
  }
}
