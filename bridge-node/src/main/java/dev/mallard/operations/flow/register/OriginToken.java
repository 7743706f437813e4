package dev.mallard.operations.flow.register;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A token on its origin chain. Commands check a wrapped token's name, symbol and decimals against
 * this original before they register it.
 *
 * @param address the token's address; zero for the native token
 * @param reported the metadata that the token itself reports; for the native token, the metadata in
 *     the chain file
 */
public record OriginToken(Deployment chain, BridgeAddress address, TokenMetadata reported) {
  /**
   * Reads a token from its origin chain.
   *
   * @throws IOException if the address holds no token, a wrapped token or a rebasing one
   */
  public static OriginToken read(Deployment origin, BridgeAddress address) throws IOException {
    OriginToken token = new OriginToken(origin, address, origin.tokenBridge().metadata(address));
    token.requireOriginal();
    return token;
  }

  TokenId id() {
    return new TokenId(chain.id(), address);
  }

  void requireOriginal() throws IOException {
    if (id().isNative()) {
      return;
    }
    Optional<String> defect = chain.tokenBridge().inspect(address).defect();
    if (defect.isEmpty()) {
      defect = chain.tokenBridge().escrowObjection(address);
    }
    if (defect.isPresent()) {
      throw new IOException(label() + " " + defect.get());
    }
    TokenId home = chain.tokenBridge().originOf(address);
    if (!home.equals(id())) {
      throw new IOException(
          label()
              + " is a wrapped token, which can only return to "
              + chainLabel(home.chain())
              + ": specify the original token on that chain, "
              + home.address().toHex());
    }
  }

  /**
   * Returns an objection if a listed token route already carries the token, so that wrapping it
   * would create a second token on the destination. The native token gets no objection, because
   * every connection wraps it.
   */
  public Optional<String> routeObjection(Deployment destination) throws IOException {
    if (id().isNative() || chain.routes().isEmpty()) {
      return Optional.empty();
    }
    boolean isRegistered = chain.tokenBridge().acceptsDeposits(address, destination.id());
    if (isRegistered && destination.tokenBridge().find(id()).isPresent()) {
      return Optional.empty();
    }
    for (RoutePort route : chain.routes()) {
      if (route.custody().filter(custody -> custody.token().equals(address)).isPresent()
          && (!isRegistered || route.link(destination.id()).isPresent())) {
        return Optional.of(
            ("the listed route " + route.address().toHex() + " already carries " + label())
                + (". The TokenBridge would permanently create a second token on "
                    + destination.label())
                + ", which holders cannot exchange for the route's there");
      }
    }
    return Optional.empty();
  }

  /** Describes the powers of the token's issuer over the escrow. */
  public List<String> warnings() throws IOException {
    return chain.tokenBridge().issuerWarnings(address).stream()
        .map(warning -> label() + ": " + warning)
        .toList();
  }

  /**
   * Describes the mismatch, if a wrapped token's decimals plus those that it drops differ from this
   * token's decimals.
   */
  Optional<String> decimalsMismatch(LocalToken wrapped) {
    return new TokenMetadata("", "", reported.decimals())
        .mismatch(wrapped.unscaled(), "the original")
        .map(text ->
            wrapped.droppedDecimals() == 0
                ? text
                : text
                    + " (counting the "
                    + wrapped.droppedDecimals()
                    + " that the wrapped token drops)");
  }

  /**
   * Throws if the given metadata differs from the token's own, is incomplete, or cannot be
   * registered as it is.
   *
   * @param subject the source of the metadata, as error messages name it
   */
  void verify(TokenMetadata given, String subject) throws IOException {
    Optional<String> mismatch = reported.mismatch(given, label());
    if (mismatch.isPresent()) {
      throw new IOException(subject + " gives " + mismatch.get());
    }
    if (!given.missing().isEmpty()) {
      throw new IOException(
          subject + " would leave the wrapped token without a " + given.missing().getFirst());
    }
    if (!given.isRegistrable()) {
      throw new IOException(
          subject
              + " gives a name or symbol with invisible characters, outer spaces or more than 64"
              + " bytes");
    }
  }

  /**
   * Throws if the given metadata has different decimals than the token, is incomplete, or cannot be
   * registered as it is. A different name or symbol only yields the returned warning, because it
   * does not affect amounts.
   */
  public Optional<String> verifyAllowingRename(TokenMetadata given, String subject)
      throws IOException {
    new OriginToken(chain, address, new TokenMetadata("", "", reported.decimals()))
        .verify(given, subject);
    return reported
        .mismatch(given, label())
        .map(mismatch -> subject + " permanently sets " + mismatch);
  }

  /**
   * Returns the token's own metadata, completed with the given values for fields that it does not
   * report. Throws if the two conflict or a field is still missing.
   */
  TokenMetadata complete(TokenMetadata given) throws IOException {
    TokenMetadata all = given.or(reported);
    List<String> missing = all.missing();
    if (!missing.isEmpty()) {
      throw new IOException(
          label()
              + " reports no "
              + String.join(" or ", missing)
              + ": give "
              + missing.stream().map(value -> "--" + value).collect(Collectors.joining(" and "))
              + " to `mallard token add`");
    }
    verify(all, "this command");
    return all;
  }

  /**
   * Returns the user-facing description of the step that creates the wrapped token. It shows the
   * given form, which cannot be changed later.
   */
  String describeWrapping(String form) {
    List<String> unchecked = reported.missing();
    return "create the wrapped token for "
        + label()
        + ", permanently with "
        + form
        + (unchecked.isEmpty()
            ? ""
            : " (not from the token: " + String.join(", ", unchecked) + ")");
  }

  String label() {
    return TokenText.label(chain, address);
  }
}
