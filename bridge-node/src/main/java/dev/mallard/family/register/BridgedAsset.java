package dev.mallard.family.register;

import dev.mallard.family.chain.Change;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/**
 * A token on its origin chain, with the metadata from which its wrapped tokens get theirs.
 *
 * @param metadata the metadata, in which no field is missing
 * @param supply the supply when planning began, so that all steps assume the same decimals
 */
public record BridgedAsset(
    TokenAdmin origin, OriginToken token, TokenMetadata metadata, TokenAdmin.Supply supply) {
  static BridgedAsset read(TokenAdmin origin, OriginToken token, TokenMetadata metadata)
      throws IOException {
    return new BridgedAsset(
        origin,
        token,
        metadata,
        token.id().isNative() ? TokenAdmin.Supply.UNKNOWN : origin.supply(token.address()));
  }

  public TokenId id() {
    return token.id();
  }

  public BridgeAddress address() {
    return token.address();
  }

  public String symbol() {
    return metadata.symbol();
  }

  public int decimals() {
    return metadata.decimals().orElseThrow();
  }

  /** Returns the form of the wrapped token on a chain. An existing one keeps its unit. */
  Wrapping formOn(TokenAdmin destination) throws IOException {
    Optional<LocalToken> existing = destination.view().find(id());
    if (existing.isEmpty()) {
      return destination.wrapping(metadata, supply);
    }
    int dropped = existing.get().droppedDecimals();
    return new Wrapping(
        destination.view().shorten(metadata.dropDecimals(dropped)), dropped, Optional.empty());
  }

  Change registerWrapped(TokenAdmin destination) throws IOException {
    Wrapping form = formOn(destination);
    return destination.registerWrapped(id(), form, token.describeWrapping(form.describe(metadata)));
  }

  Change allowDeposits(RsmId remote) {
    return origin.allowDeposits(
        address(), remote, "permanently allow deposits of " + token.label() + ", " + symbol());
  }
}
