package dev.mallard.operations.flow.register;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenInspection;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** A token bridge in memory with at most one peer. Its only original token is the native one. */
public final class FakeTokens {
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

  public RsmId id() {
    return id;
  }

  public Planner planner() {
    return FakePorts.of(Planner.class, () -> {}, this);
  }

  public ChainDescriptor file() {
    return new ChainFile(
        id,
        URI.create("http://unused.invalid"),
        address(),
        address(),
        address(),
        address(),
        1,
        List.of());
  }

  public BridgeAddress address() {
    return id.asAddress();
  }

  public Optional<BridgeAddress> peer(RsmId remote) {
    return peer;
  }

  public void requireCanRegister(ChainDescriptor remote) throws IOException {
    if (peer.isEmpty()) {
      throw new IOException("run `mallard connect` first");
    }
  }

  public List<BridgeAddress> originals() {
    return List.of(BridgeAddress.ZERO);
  }

  public TokenMetadata metadata(BridgeAddress token) {
    return new TokenMetadata("Coin", "N" + id, OptionalInt.of(18));
  }

  public TokenId originOf(BridgeAddress token) {
    return registered.values().stream()
        .filter(local -> local.address().equals(token))
        .map(LocalToken::id)
        .findFirst()
        .orElse(new TokenId(id, token));
  }

  public Optional<LocalToken> find(TokenId token) {
    return Optional.ofNullable(registered.get(token));
  }

  public BigInteger escrowed(BridgeAddress token, RsmId remote) {
    return BigInteger.ZERO;
  }

  public boolean acceptsDeposits(BridgeAddress token, RsmId remote) {
    return find(new TokenId(id, token)).isPresent();
  }

  public Optional<RateLimit> limit(BridgeAddress token, RsmId from) {
    return Optional.ofNullable(limits.get(token))
        .filter(rate -> !rate.isNone())
        .map(rate -> new RateLimit(rate.capacity(), rate.perSecond(), rate.capacity()));
  }

  public TokenInspection inspect(BridgeAddress token) {
    return new TokenInspection(Optional.empty(), Optional.empty());
  }

  public List<String> issuerWarnings(BridgeAddress token) {
    return issuerWarnings;
  }

  public BigInteger epoch() {
    return BigInteger.ZERO;
  }

  public Optional<NamedTable> validatorSet(BigInteger epoch) {
    return Optional.empty();
  }

  public FamilyTraits traits() {
    var range = new TokenRules.Range("a fake", BigInteger.TWO.pow(64), 18 - droppedDecimals, 18);
    var rules =
        new TokenRules(
            "token",
            64,
            64,
            limitBits,
            Duration.ZERO,
            Optional.of(range).filter(_ -> droppedDecimals > 0));
    return FakePorts.family(Currency.EVM, rules);
  }

  public GasNeeds gasNeedsAhead() {
    return GasNeeds.DEFAULT;
  }

  public long arrivalGas(RsmId destination) {
    return Carrier.Kind.TOKEN_BRIDGE.gasMin();
  }

  public Plan bindPeer(RsmId remote, BridgeAddress bridge, long arrivalGas, String description) {
    return FakePlan.of(description, () -> peer.isPresent(), () -> peer = Optional.of(bridge));
  }

  public Change registerWrapped(TokenId token, Wrapping form, String description) {
    return call(
        description,
        () -> registered.containsKey(token),
        () ->
            registered.put(
                token,
                new LocalToken(token, addressOf(token), form.metadata(), form.droppedDecimals())));
  }

  public Change allowDeposits(BridgeAddress token, RsmId remote, String description) {
    return registerWrapped(new TokenId(id, token), Wrapping.exact(metadata(token)), description);
  }

  public Change setLimit(LocalToken token, RsmId from, Rate rate, String description) {
    return call(
        description,
        () -> rate.matches(limit(token.address(), from)),
        () -> limits.put(token.address(), rate));
  }

  public boolean wasLimitSet(TokenId token, RsmId from) throws IOException {
    if (!hasLogs) {
      throw new IOException("no logs");
    }
    return limits.containsKey(addressOf(token));
  }

  public Change setFirstLimit(
      TokenId token,
      RsmId from,
      Wrapping form,
      Change registration,
      Rate rate,
      String description) {
    return call(
        description,
        () ->
            limits.containsKey(addressOf(token))
                && (rate.isNone() || !Rate.NONE.equals(limits.get(addressOf(token)))),
        () -> limits.put(addressOf(token), rate));
  }

  BridgeAddress addressOf(TokenId token) {
    return token.chain().equals(id) ? token.address() : token.chain().asAddress();
  }

  private Change call(String description, BooleanSupplier isDone, Runnable effect) {
    return new FakeChange(
        new Change.Call(file(), address(), "0x", FakePlan.of(description, isDone, effect)));
  }

  private record FakeChange(Change.Call call) implements Change {
    @Override
    public boolean hasRole() {
      return true;
    }

    @Override
    public Plan plan() {
      return call.asAdmin();
    }

    @Override
    public Change.Status status() throws IOException {
      return new Change.Status(
          call.isDone() ? Change.State.DONE : Change.State.OPEN, OptionalLong.empty(), "");
    }
  }
}
