package dev.mallard.operations.flow.register;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The tokens of one chain that a connection registers: the native token, and those in the chain
 * file.
 */
final class ListedTokens {
  private final Planner origin;
  private final Planner destination;
  private final List<OriginToken> tokens = new ArrayList<>();
  private final List<BridgedAsset> assets = new ArrayList<>();

  ListedTokens(Planner origin, Planner destination) throws IOException {
    this.origin = origin;
    this.destination = destination;
    Deployment chain = origin.deployment();
    Set<BridgeAddress> addresses = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
    addresses.addAll(chain.file().tokens());
    for (BridgeAddress address : addresses) {
      OriginToken token = new OriginToken(chain, address, chain.tokenBridge().metadata(address));
      tokens.add(token);
      TokenMetadata metadata =
          token.id().isNative() ? token.reported().orPlaceholder(chain.id()) : token.reported();
      if (!metadata.missing().isEmpty()) {
        metadata = metadata.or(wrapped(token).map(LocalToken::unscaled).orElse(metadata));
      }
      if (metadata.missing().isEmpty()) {
        assets.add(BridgedAsset.read(origin, token, metadata));
      }
    }
  }

  /**
   * Returns the tokens whose name, symbol and decimals are known, either from the token itself or
   * from its wrapped token.
   */
  List<BridgedAsset> assets() {
    return List.copyOf(assets);
  }

  List<String> issuerWarnings() throws IOException {
    List<String> warnings = new ArrayList<>();
    for (OriginToken token : tokens) {
      warnings.addAll(token.warnings());
    }
    return warnings;
  }

  /** Returns a warning if the native token is about to get a placeholder name. */
  Optional<String> placeholderWarning() throws IOException {
    BridgedAsset coin = assets.getFirst();
    if (coin.token().reported().missing().isEmpty() || wrapped(coin.token()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        ("the file of "
                + origin.deployment().label()
                + " has no native-symbol, so its native token will")
            + (" permanently be called " + coin.formOn(destination).metadata().symbol())
            + (" on " + destination.deployment().label())
            + ". To name it, stop here and add native-symbol and native-name to that file");
  }

  /**
   * Plans the origin chain's calls that allow deposits of the tokens. Fails if a token's existing
   * wrapped token assumes other decimals than the original has, because deposits would then arrive
   * in a wrong unit.
   */
  List<Plan> planDeposits() throws IOException {
    boolean isBound = origin.deployment().tokenBridge().peer(destination.id()).isPresent();
    List<Plan> plans = new ArrayList<>();
    for (OriginToken token : tokens) {
      boolean isRegistered =
          origin.deployment().tokenBridge().acceptsDeposits(token.address(), destination.id());
      if (!isBound || !isRegistered) {
        requireSameDecimals(token);
      }
      if (!isRegistered) {
        token.requireOriginal();
        requireNoRoute(token);
        plans.add(
            origin
                .tokenBridge()
                .allowDeposits(
                    token.address(), destination.id(), "allow deposits of " + token.label())
                .call()
                .asAdmin());
      }
    }
    return plans;
  }

  private void requireNoRoute(OriginToken token) throws IOException {
    Optional<String> objection = token.routeObjection(destination.deployment());
    if (objection.isPresent()) {
      throw new IOException(objection.get() + ": remove it from the chain file's tokens");
    }
  }

  private void requireSameDecimals(OriginToken token) throws IOException {
    Optional<String> mismatch = wrapped(token).flatMap(token::decimalsMismatch);
    if (mismatch.isPresent()) {
      throw new IOException(
          ("the wrapped token for " + token.label() + " permanently has " + mismatch.get())
              + (token.id().isNative()
                  ? ": deploy again on " + destination.deployment().label()
                  : ": remove it from the chain file's tokens"));
    }
  }

  /**
   * Plans the destination's steps, and fails if a token cannot be wrapped with the metadata that it
   * reports.
   */
  List<Plan> planWrapping() throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (OriginToken token : tokens) {
      if (wrapped(token).isEmpty()) {
        token.requireOriginal();
        requireNoRoute(token);
        plans.add(assetOf(token).registerWrapped(destination).call().asAdmin());
      }
    }
    return plans;
  }

  private BridgedAsset assetOf(OriginToken token) throws IOException {
    return assets.stream()
        .filter(asset -> asset.id().equals(token.id()))
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                (token.label() + " reports no " + String.join(" or ", token.reported().missing()))
                    + ": remove it from the chain file's tokens, connect, and then give the values"
                    + " to `mallard token add`"));
  }

  private Optional<LocalToken> wrapped(OriginToken token) throws IOException {
    return destination.deployment().tokenBridge().find(token.id());
  }
}
