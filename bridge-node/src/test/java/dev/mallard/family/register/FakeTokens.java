package dev.mallard.family.register;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.RateLimit;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.family.token.TokenView;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** A token bridge in memory with at most one peer. Its only original token is the native one. */
public final class FakeTokens implements TokenAdmin, TokenView {
  public final Map<TokenId, LocalToken> registered = new HashMap<>();
  public final Map<BridgeAddress, Rate> limits = new HashMap<>();
  public Optional<BridgeAddress> peer = Optional.empty();
  public List<String> issuerWarnings = List.of();
  public boolean hasLogs = true;
  public int droppedDecimals;
  public int limitBits = LimitChoice.BITS_MAX;
  private final RsmId id;

  public FakeTokens(long id) {
    this.id = new RsmId(id);
  }

  @Override
  public RsmId id() {
    return id;
  }

  @Override
  public TokenView view() {
    return this;
  }

  @Override
  public ChainDescriptor file() {
    return new ChainFile(
        id,
        URI.create("http://unused.invalid"),
        bridge(),
        bridge(),
        bridge(),
        bridge(),
        1,
        List.of());
  }

  @Override
  public BridgeAddress bridge() {
    return id.asAddress();
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) {
    return peer;
  }

  @Override
  public List<BridgeAddress> originals() {
    return List.of(BridgeAddress.ZERO);
  }

  @Override
  public TokenMetadata metadata(BridgeAddress token) {
    return new TokenMetadata("Coin", "N" + id, OptionalInt.of(18));
  }

  @Override
  public TokenId originOf(BridgeAddress token) {
    return registered.values().stream()
        .filter(local -> local.address().equals(token))
        .map(LocalToken::id)
        .findFirst()
        .orElse(new TokenId(id, token));
  }

  @Override
  public Optional<LocalToken> find(TokenId token) {
    return Optional.ofNullable(registered.get(token));
  }

  @Override
  public boolean isRegistered(BridgeAddress token, RsmId remote) {
    return registered.containsKey(new TokenId(id, token));
  }

  @Override
  public BigInteger escrow(BridgeAddress token, RsmId remote) {
    return BigInteger.ZERO;
  }

  @Override
  public Optional<RateLimit> limit(BridgeAddress token, RsmId from) {
    return Optional.ofNullable(limits.get(token))
        .filter(rate -> !rate.isNone())
        .map(rate -> new RateLimit(rate.capacity(), rate.perSecond(), rate.capacity()));
  }

  @Override
  public List<String> issuerWarnings(BridgeAddress token) {
    return issuerWarnings;
  }

  @Override
  public TokenMetadata shorten(TokenMetadata original) {
    return original;
  }

  @Override
  public Optional<BridgeAddress> parse(String text) {
    return Optional.empty();
  }

  @Override
  public String write(BridgeAddress token) {
    return token.toHex();
  }

  @Override
  public String label(BridgeAddress token) {
    return metadata(token).symbol();
  }

  @Override
  public void close() {}

  @Override
  public boolean exists(BridgeAddress token) {
    return false;
  }

  @Override
  public TokenAdmin.Supply supply(BridgeAddress token) {
    return TokenAdmin.Supply.UNKNOWN;
  }

  @Override
  public BigInteger stake() {
    return BigInteger.ZERO;
  }

  @Override
  public Plan planPeer(TokenView remote, String description) {
    return FakePlan.of(
        description, () -> peer.isPresent(), () -> peer = Optional.of(remote.bridge()));
  }

  @Override
  public Plan join(List<Plan> plans) {
    return FakePlan.of(plans.stream().flatMap(plan -> plan.steps().stream()).toList());
  }

  @Override
  public boolean needsPeer() {
    return true;
  }

  @Override
  public Wrapping wrapping(TokenMetadata original, TokenAdmin.Supply supply) {
    return new Wrapping(original.dropDecimals(droppedDecimals), droppedDecimals, Optional.empty());
  }

  @Override
  public Change registerWrapped(TokenId token, Wrapping form, String description) {
    return call(
        description,
        () -> registered.containsKey(token),
        () ->
            registered.put(
                token,
                new LocalToken(token, addressOf(token), form.metadata(), form.droppedDecimals())));
  }

  @Override
  public Change allowDeposits(BridgeAddress token, RsmId remote, String description) {
    return registerWrapped(new TokenId(id, token), Wrapping.exact(metadata(token)), description);
  }

  @Override
  public boolean canStore(Rate rate) {
    return rate.capacity().bitLength() <= limitBits;
  }

  @Override
  public Change setLimit(LocalToken token, RsmId from, Rate rate, String description) {
    return call(
        description,
        () -> rate.matches(limit(token.address(), from)),
        () -> limits.put(token.address(), rate));
  }

  @Override
  public TokenAdmin.FirstLimit firstLimit(
      TokenId token, RsmId from, Wrapping form, Change registration) {
    return new TokenAdmin.FirstLimit() {
      @Override
      public boolean wasEverSet() throws IOException {
        if (!hasLogs) {
          throw new IOException("no logs");
        }
        return limits.containsKey(addressOf(token));
      }

      @Override
      public Change set(Rate rate, String description) {
        return call(
            description,
            () -> limits.containsKey(addressOf(token)),
            () -> limits.put(addressOf(token), rate));
      }
    };
  }

  @Override
  public Optional<Change> provideSlots(RsmId from, long free) {
    return Optional.empty();
  }

  BridgeAddress addressOf(TokenId token) {
    return token.chain().equals(id) ? token.address() : token.chain().asAddress();
  }

  private Change call(String description, BooleanSupplier isDone, Runnable effect) {
    return new Call(
        file(), bridge(), description, "0x", true, FakePlan.of(description, isDone, effect));
  }

  private record Call(
      ChainDescriptor chain,
      BridgeAddress target,
      String description,
      String data,
      boolean hasRole,
      Plan plan)
      implements Change {
    @Override
    public boolean isDone() {
      return plan.descriptions().isEmpty();
    }

    @Override
    public Plan planAsAdmin() {
      return plan;
    }

    @Override
    public Change.Status status() {
      return new Change.Status(
          isDone() ? Change.State.DONE : Change.State.OPEN, OptionalLong.empty(), "");
    }
  }
}
