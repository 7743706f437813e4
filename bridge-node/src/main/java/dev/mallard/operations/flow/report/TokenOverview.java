package dev.mallard.operations.flow.report;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.nameOrId;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.GasPoolPort;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.guide.RouteDirectory;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.operations.flow.route.ListedRoute;
import dev.mallard.operations.flow.route.RouteTrust;
import dev.mallard.operations.flow.token.Slots;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.operations.flow.token.TokenCatalog.Entry;
import dev.mallard.operations.flow.token.TokenCatalog.Wrapped;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Reads the registered tokens and the listed routes and gas pools, for {@code mallard token list}.
 * The report covers the chains that can be read, so the caller shows it before it calls {@link
 * #requireComplete}.
 */
public final class TokenOverview {
  private final Map<RsmId, IOException> unreadChains = new LinkedHashMap<>();
  private final List<IOException> routeFailures = new ArrayList<>();
  private final TokenCatalog catalog;
  private final Feedback feedback;

  record Document(
      List<Token> tokens,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Slots> slots,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RsmId> unreadChains,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BridgeDirectory.Route> routes,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BridgeDirectory.GasPool> gasPools) {}

  @JsonPropertyOrder("origin")
  record Token(
      @JsonUnwrapped Contract origin,
      boolean isRegistered,
      List<WrappedToken> wrapped,
      List<String> warnings) {}

  @JsonPropertyOrder("contract")
  record WrappedToken(
      @JsonUnwrapped Contract contract, Optional<Limit> limit, Optional<Limit> returnLimit) {}

  record Contract(
      RsmId chain,
      BridgeAddress address,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String asset,
      String symbol,
      String name,
      OptionalInt decimals) {
    static Contract of(Deployment chain, BridgeAddress address, TokenMetadata token) {
      String written = TokenText.write(chain, address);
      return new Contract(
          chain.id(),
          address,
          written.equals(address.toHex()) ? "" : written,
          token.symbol(),
          token.name(),
          token.decimals());
    }
  }

  record Limit(BigInteger capacity, BigInteger perSecond, BigInteger available) {
    static Limit of(RateLimit limit) {
      return new Limit(limit.capacity(), limit.perSecond(), limit.room());
    }
  }

  /** Opens the chains, and fails if none of them can be read. */
  public TokenOverview(Chains chains, List<ChainDescriptor> files, Feedback feedback)
      throws IOException {
    this.catalog = TokenCatalog.reachable(chains, files, unreadChains::put);
    this.feedback = feedback;
    if (catalog.chains().isEmpty()) {
      requireAllChains();
    }
  }

  /** Reads the list, and prints each of its entries at once. */
  public Report read() throws IOException {
    List<RsmId> unread = List.copyOf(unreadChains.keySet());
    List<Token> tokens = new ArrayList<>();
    for (Entry entry : catalog.all()) {
      List<String> warnings = warnings(entry, unread);
      print(entry, warnings);
      tokens.add(describe(entry, warnings));
    }
    List<Slots> slots = Slots.read(catalog);
    slots.forEach(this::print);
    RouteDirectory listed = RouteDirectory.read(catalog.chains());
    for (ListedRoute route : listed.routes()) {
      print(route);
    }
    listed.gasPools().forEach(this::print);
    routeFailures.addAll(listed.failures());
    return Report.of(
        List.of(), new Document(tokens, slots, unread, listed.describeRoutes(), listed.gasPools()));
  }

  /** Warns of everything that the list leaves out, and fails if a part of it could not be read. */
  public void requireComplete() throws IOException {
    if (!routeFailures.isEmpty()) {
      throw routeFailures.getFirst();
    }
    for (Deployment chain : catalog.chains()) {
      warnOfUnknownCode(chain);
    }
    for (RsmId chain : unreadChains.keySet()) {
      feedback.warn(
          "the list leaves out " + chainLabel(chain) + ", and the tokens that come from it");
    }
    requireAllChains();
  }

  private void requireAllChains() throws IOException {
    if (!unreadChains.isEmpty()) {
      throw new IOException(
          unreadChains.values().stream()
              .map(IOException::getMessage)
              .collect(Collectors.joining("; ")));
    }
  }

  private static List<String> warnings(Entry entry, List<RsmId> unread) throws IOException {
    boolean mayBeWrappedUnseen =
        !unread.isEmpty() && entry.isRegistered() && entry.wrapped().isEmpty();
    List<String> warnings = new ArrayList<>(mayBeWrappedUnseen ? List.of() : entry.warnings());
    for (Wrapped wrapped : entry.wrapped()) {
      RsmId remote = wrapped.chain().id();
      if (entry.isRegistered()
          && !entry.origin().tokenBridge().acceptsDeposits(entry.address(), remote)) {
        warnings.add(
            "its origin chain has not registered it for "
                + wrapped.chain().label()
                + " yet: see `mallard token add`");
      }
    }
    warnings.addAll(entry.origin().tokenBridge().issuerWarnings(entry.address()));
    return warnings;
  }

  private void print(Entry entry, List<String> warnings) {
    TokenMetadata token = entry.metadata();
    feedback.println(
        (token.symbol().isEmpty() ? "unnamed" : token.symbol()) + ": " + token.describe());
    feedback.println("  origin   " + location(entry.origin(), entry.address()));
    for (Wrapped wrapped : entry.wrapped()) {
      feedback.println(
          "  wrapped  "
              + location(wrapped.chain(), wrapped.token().address())
              + (wrapped.token().droppedDecimals() == 0
                      && wrapped.chain().family().traits().tokenRules().shorten(token).equals(token)
                  ? ""
                  : ", with " + wrapped.token().metadata().describe()));
      feedback.println(
          limit(
              entry.origin(),
              wrapped.chain(),
              wrapped.limit(),
              entry.unitOn(wrapped.chain().id())));
      feedback.println(limit(wrapped.chain(), entry.origin(), wrapped.returnLimit(), token));
    }
    warnings.forEach(warning -> feedback.println("  Warning: " + warning + "."));
  }

  private void print(Slots slots) {
    feedback.println(
        ("Free slots for delayed transfers from " + nameOrId(slots.from()))
            + (" to " + nameOrId(slots.to()) + ": " + slots.free()));
  }

  private void print(ListedRoute route) throws IOException {
    String symbol = route.token().symbol();
    feedback.println((symbol.isEmpty() ? "unnamed" : symbol) + ": a token route");
    for (ListedRoute.Contract contract : route.at()) {
      feedback.println(
          "  route    "
              + location(contract.chain(), contract.port().address())
              + ", "
              + contract.custody().mode().word());
      feedback.println(
          "    token "
              + (contract.custody().isNative()
                  ? TokenText.NATIVE
                  : contract.custody().token().toHex() + ", with " + contract.token().describe()));
      List<ListedRoute.Contract> peers = route.destinations(contract);
      for (ListedRoute.Contract peer : peers) {
        if (!contract.isOpenTo(peer)) {
          feedback.println("    closed to new transfers to " + peer.chain().label());
        }
        Optional<RateLimit> limit =
            contract
                .port()
                .limit(peer.chain().id())
                .map(bucket -> new RateLimit(bucket.capacity(), bucket.perSecond(), bucket.room()));
        feedback.println(
            limit.isPresent()
                ? limit(peer.chain(), contract.chain(), limit, contract.token())
                : direction(peer.chain(), contract.chain())
                    + (contract.roles().verifier().isPresent()
                        ? "zero, so each payout waits for the verifier"
                        : "zero, so nothing is paid"));
      }
      if (peers.isEmpty()) {
        feedback.println("  Warning: it is not linked with a listed route of another chain.");
      }
    }
    feedback.println(
        "  "
            + RouteTrust.describe(
                route.at().stream().map(ListedRoute.Contract::port).toList(),
                id ->
                    catalog.chains().stream().filter(chain -> chain.id().equals(id)).findFirst()));
  }

  private void print(BridgeDirectory.GasPool pool) {
    feedback.println(
        ("Gas pool " + pool.address().toHex() + " on " + chainLabel(pool.chain()))
            + (", of the sponsor " + pool.sponsor().toHex() + ": ")
            + (pool.destinations().isEmpty()
                ? "not linked with a listed pool"
                : "linked with "
                    + pool.destinations().stream()
                        .map(ChainNames::chainLabel)
                        .collect(Collectors.joining(" and "))));
  }

  private void warnOfUnknownCode(Deployment chain) throws IOException {
    String unknown = " of this bridge on " + chain.label() + ": remove it from the chain file";
    for (RoutePort route : chain.routes()) {
      if (route.custody().isEmpty()) {
        feedback.warn(route.address().toHex() + " is not a token route" + unknown);
      }
    }
    for (GasPoolPort pool : chain.gasPools()) {
      if (!pool.isGenuine()) {
        feedback.warn(pool.address().toHex() + " is not a gas pool" + unknown);
      }
    }
  }

  private static String location(Deployment chain, BridgeAddress address) {
    return (address.equals(BridgeAddress.ZERO) ? TokenText.NATIVE : TokenText.write(chain, address))
        + " on "
        + chain.label();
  }

  private static String limit(
      Deployment from, Deployment to, Optional<RateLimit> limit, TokenMetadata token) {
    return direction(from, to) + TokenSetup.describe(token, limit);
  }

  private static String direction(Deployment from, Deployment to) {
    return "    limit from " + nameOrId(from.id()) + " to " + nameOrId(to.id()) + ": ";
  }

  private static Token describe(Entry entry, List<String> warnings) {
    List<WrappedToken> wrapped = new ArrayList<>();
    for (Wrapped one : entry.wrapped()) {
      Contract contract = Contract.of(one.chain(), one.token().address(), one.token().metadata());
      wrapped.add(
          new WrappedToken(contract, one.limit().map(Limit::of), one.returnLimit().map(Limit::of)));
    }
    Contract origin = Contract.of(entry.origin(), entry.address(), entry.metadata());
    return new Token(origin, entry.isRegistered(), wrapped, warnings);
  }
}
