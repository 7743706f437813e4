package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.transfer.TokenCatalog;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the administrator's calls that register a token and set its rate limit. */
public final class TokenSetup {
  /** The seconds in a day. Refill rates are stored per second, and shown per day. */
  public static final BigInteger DAY_SECONDS = BigInteger.valueOf(Duration.ofDays(1).toSeconds());

  private static final MathContext REFILL_DIGITS = new MathContext(6);

  static final long WRAP_GAS = 900_000;
  static final long CALL_GAS = 100_000;

  private TokenSetup() {}

  /** Returns whether {@code origin} has registered the TokenBridge of {@code other} as its peer. */
  public static boolean isConnected(WritableChain origin, WritableChain other) throws IOException {
    return !origin.peer(other.number()).equals(BridgeAddress.ZERO);
  }

  /**
   * The planned registration of a token.
   *
   * @param changes the calls that create the wrapped token on each destination, then the call that
   *     registers the token on its origin chain
   */
  public record Addition(BridgedAsset asset, List<AdminChange> changes) {
    public Addition {
      changes = List.copyOf(changes);
    }
  }

  /**
   * Plans the registration of a token.
   *
   * @param given the user's metadata, which must agree with the token's own and supply any missing
   *     fields
   * @throws IOException if the metadata conflicts or is incomplete, or the chain files disagree
   *     with the chains
   */
  public static Addition planAddition(
      WritableChain origin,
      BridgeAddress address,
      List<WritableChain> destinations,
      TokenMetadata given)
      throws IOException {
    for (WritableChain destination : destinations) {
      ConnectionComparison.requireNoError(
          ConnectionComparison.compareBindings(origin, destination));
    }
    OriginToken token = OriginToken.read(origin, address);
    TokenMetadata known = given;
    for (WritableChain remoteChain : destinations) {
      known = known.or(existing(token, given, remoteChain).orElse(known));
    }
    BridgedAsset asset =
        new BridgedAsset(origin, address, token.complete(given.or(token.reported()).or(known)));
    List<AdminChange> changes = new ArrayList<>();
    for (WritableChain there : destinations) {
      changes.add(registerWrapped(token, asset.metadata(), there));
    }
    changes.add(allowDeposits(asset));
    return new Addition(asset, changes);
  }

  static AdminChange registerWrapped(
      OriginToken token, TokenMetadata metadata, WritableChain destination) {
    return new AdminChange(
        destination,
        token.registration(destination.bridge(), metadata),
        token.describeWrapping(metadata),
        WRAP_GAS,
        () -> destination.wrapped(token.file().number(), token.address()).isPresent());
  }

  static AdminChange allowDeposits(BridgedAsset asset) {
    TokenBridge bridge = asset.origin().bridge();
    String address = asset.address().toHex();
    String token = ChainText.token(asset.origin().file(), asset.address());
    return new AdminChange(
        asset.origin(),
        bridge.registerHome(address),
        "permanently allow deposits of " + token + ", " + asset.metadata().symbol(),
        CALL_GAS,
        () -> callView(bridge.isHome(address)));
  }

  /**
   * Returns the metadata of the wrapped token on a destination, if it already exists. That metadata
   * is permanent, so this method throws if it conflicts with the original token's decimals or with
   * {@code given}.
   */
  private static Optional<TokenMetadata> existing(
      OriginToken token, TokenMetadata given, WritableChain destination) throws IOException {
    Optional<BridgeAddress> wrapped = destination.wrapped(token.file().number(), token.address());
    if (wrapped.isEmpty()) {
      return Optional.empty();
    }
    TokenMetadata found = Erc20Metadata.read(destination, wrapped.get());
    Optional<String> mismatch =
        new TokenMetadata("", "", token.reported().decimals())
            .mismatch(found, "the original")
            .or(() -> given.mismatch(found, "this command"));
    if (mismatch.isPresent()) {
      throw new IOException(
          ("the wrapped token on " + ChainText.label(destination.file()) + " permanently has ")
              + mismatch.get());
    }
    return Optional.of(found);
  }

  /**
   * Returns the call that sets a token's rate limit on chain {@code to}, for transfers from chain
   * {@code from}.
   *
   * @param token the token, which must exist on both chains
   * @param capacity the capacity in the token's smallest unit; zero for no limit
   */
  public static AdminChange setLimit(
      TokenCatalog.Entry token,
      ChainFile from,
      WritableChain to,
      BigInteger capacity,
      BigInteger perSecond) {
    TokenBridge bridge = to.bridge();
    String address = token.at(to.id()).orElseThrow().toHex();
    BigInteger source = from.number();
    TokenMetadata metadata = token.metadata();
    String arrivals = "arrivals of " + metadata.symbol() + " from " + ChainText.label(from);
    return new AdminChange(
        to,
        bridge.setLimit(address, source, capacity, perSecond),
        capacity.signum() == 0
            ? "remove the limit on " + arrivals
            : "limit " + arrivals + " to " + describe(metadata, capacity, perSecond),
        CALL_GAS,
        () -> {
          var limit = callView(bridge.limitOf(address, source));
          return limit.component1().equals(capacity)
              && (capacity.signum() == 0 || limit.component2().equals(perSecond));
        });
  }

  /**
   * Describes a rate limit's capacity and daily refill in whole tokens. The contract stores a rate
   * per second, so the daily refill is rarely a round number, and is shown with six significant
   * digits.
   */
  public static String describe(TokenMetadata token, BigInteger capacity, BigInteger perSecond) {
    BigInteger perDay = perSecond.multiply(DAY_SECONDS);
    BigInteger shown = new BigDecimal(perDay).round(REFILL_DIGITS).toBigInteger();
    return token.format(capacity)
        + " at once, refilled by "
        + (shown.equals(perDay) ? "" : "about ")
        + token.format(shown)
        + " a day";
  }
}
