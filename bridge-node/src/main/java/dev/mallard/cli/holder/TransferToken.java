package dev.mallard.cli.holder;

import dev.mallard.chain.model.TokenId;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.route.ListedRoute;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves {@code --token} and {@code --route} to a token and the contract that carries it: the
 * TokenBridge or a token route. An ambiguous symbol is an error. A token that is named by its
 * address goes over the TokenBridge if that can carry it.
 *
 * @param known all chains with a file
 */
record TransferToken(
    TokenChoice choice,
    Function<String, RuntimeException> usageError,
    Chains chains,
    List<ChainDescriptor> known,
    Deployment source,
    ChainDescriptor destination,
    PrintWriter out) {
  private static final String OPTION = "--token";

  /** A token's address on the source, and the route that carries it unless the TokenBridge does. */
  record Choice(BridgeAddress token, Optional<RoutePair.End> route) {
    static Choice of(RoutePair route) {
      return of(route.source());
    }

    static Choice of(RoutePair.End route) {
      return new Choice(route.custody().token(), Optional.of(route));
    }

    Optional<BridgeAddress> routeAddress() {
      return route.map(end -> end.route().address());
    }
  }

  /**
   * Returns the token and the route that the options name. If the destination is unreachable, only
   * the source is asked, so that holders can still send tokens back to their origin chain.
   *
   * @param isGiven false if {@code text} is only the default of {@code --token}
   */
  Choice choose(String text, boolean isGiven, Optional<BridgeAddress> route) throws IOException {
    Optional<BridgeAddress> address = choice.address(OPTION, text, source);
    if (route.isPresent() || address.isEmpty() || hasRoutes()) {
      try {
        var _ = chains.open(destination);
      } catch (MismatchException unusable) {
        throw unusable;
      } catch (IOException unreachable) {
        List<Choice> found = onSource(text, address, isGiven || route.isEmpty(), route);
        if (found.size() != 1) {
          throw new IOException(
              unreachable.getMessage()
                  + ": to return tokens without that chain, give their address with --token, and"
                  + " their route, if any, with --route",
              unreachable);
        }
        return found.getFirst();
      }
    }
    return route.isEmpty()
        ? resolve(text)
        : onRoute(route.get(), Optional.of(text).filter(_ -> isGiven));
  }

  /**
   * Returns every token and route that the options may mean, judging only by the source chain and
   * the chain files.
   */
  private List<Choice> onSource(
      String text, Optional<BridgeAddress> address, boolean isNamed, Optional<BridgeAddress> route)
      throws IOException {
    List<RoutePair.End> ends = new ArrayList<>();
    for (RoutePair.End end : RoutePair.towards(source, destination)) {
      boolean isToken =
          address.isPresent()
              ? address.get().equals(end.custody().token())
              : hasSymbol(end.route().metadata(), text);
      if ((isToken || !isNamed) && route.map(end.route().address()::equals).orElse(true)) {
        ends.add(end);
      }
    }
    List<Choice> routed =
        withoutReplaced(ends, end -> end.link().isOpen(), end -> end.custody().token()).stream()
            .map(Choice::of)
            .toList();
    if (route.isPresent()) {
      return routed;
    }
    if (address.isPresent()) {
      TokenId origin = source.tokenBridge().originOf(address.get());
      return routed.isEmpty() || origin.chain().equals(destination.id())
          ? List.of(new Choice(address.get(), Optional.empty()))
          : routed;
    }
    List<Choice> found = new ArrayList<>(routed);
    for (BridgeAddress original :
        Stream.concat(Stream.of(BridgeAddress.ZERO), destination.tokens().stream()).toList()) {
      source
          .tokenBridge()
          .find(new TokenId(destination.id(), original))
          .filter(wrapped -> hasSymbol(wrapped.metadata(), text))
          .ifPresent(wrapped -> found.add(new Choice(wrapped.address(), Optional.empty())));
    }
    return List.copyOf(found);
  }

  private boolean hasRoutes() {
    return !source.routes().isEmpty() && !destination.applications().routes().isEmpty();
  }

  /**
   * Returns the token of the route that {@code --route} names. If {@code text} is given, it must
   * name the same token.
   */
  private Choice onRoute(BridgeAddress address, Optional<String> text) throws IOException {
    RoutePair route =
        RoutePair.at(address, source, chains.open(destination))
            .orElseThrow(() ->
                usageError.apply(
                    ("--route "
                            + address.toHex()
                            + " is not a listed token route from "
                            + source.label())
                        + (" to "
                            + destination.label()
                            + ": give its address on the source, as `mallard token list` shows it")));
    if (text.isPresent()) {
      Optional<BridgeAddress> token = choice.address(OPTION, text.get(), source);
      require(
          token.isPresent()
              ? token.get().equals(tokenOf(route))
              : !withSymbol(text.get(), List.of(route)).isEmpty(),
          OPTION
              + " '"
              + text.get()
              + "' is not the route's token, which is "
              + TokenText.label(source, tokenOf(route)));
    }
    return Choice.of(route);
  }

  private Choice resolve(String text) throws IOException {
    Optional<BridgeAddress> address = choice.address(OPTION, text, source);
    if (address.isPresent()) {
      List<RoutePair> routes = readOrSkip(route -> tokenOf(route).equals(address.get()));
      return routes.isEmpty() || bridgeCarries(address.get())
          ? overBridge(address.get(), routes)
          : single(text, routes);
    }
    TokenCatalog catalog = TokenCatalog.open(chains, List.of(source.file(), destination));
    List<TokenCatalog.Entry> crossing =
        choice.matches(OPTION, text, catalog).stream()
            .filter(entry -> !entry.wrapped().isEmpty())
            .toList();
    if (crossing.isEmpty()) {
      Optional<Choice> routed = withoutBridge(text);
      if (routed.isPresent()) {
        return routed.get();
      }
    }
    BridgeAddress token =
        choice.single(OPTION, text, crossing).at(source.id()).orElseThrow().address();
    requireNoRoute(text, token);
    return new Choice(token, Optional.empty());
  }

  /**
   * Fails if a symbol of a TokenBridge token also names a token route's token. The two would arrive
   * as different tokens, so the user must choose.
   */
  private void requireNoRoute(String symbol, BridgeAddress token) throws IOException {
    String bridged =
        (OPTION + " " + (token.equals(BridgeAddress.ZERO) ? TokenChoice.NATIVE : token.toHex()))
            + " for the TokenBridge";
    List<RoutePair> routes;
    try {
      List<RoutePair> all = pairs();
      List<RoutePair> named = withSymbol(symbol, all);
      routes = filter(all, route -> named.contains(route) || tokenOf(route).equals(token));
    } catch (IOException unreadable) {
      throw new IOException(
          ("a token route may have the symbol '" + symbol + "' too, but could not be read: ")
              + (unreadable.getMessage() + ". Give " + bridged),
          unreadable);
    }
    require(
        routes.isEmpty(),
        (OPTION + " '" + symbol + "' names a token of the TokenBridge and one of a token route,")
            + (" which arrive as different tokens: give " + options(routes) + " for the route,")
            + (" or " + bridged));
  }

  /**
   * Looks among the token routes for a symbol that the TokenBridge cannot carry between these
   * chains. Without a match, it fails with a specific reason if it finds one, and otherwise returns
   * empty.
   */
  private Optional<Choice> withoutBridge(String symbol) throws IOException {
    // Ignore unreachable third chains. Without them, the error is merely less specific.
    TokenCatalog all = TokenCatalog.reachable(chains, known, (_, _) -> {});
    List<RoutePair> routes = withSymbol(symbol, pairs());
    // Choose a route only if no other TokenBridge token on the source has this symbol, because the
    // holder may mean that token.
    List<BridgeAddress> registered =
        choice.matches(OPTION, symbol, all).stream()
            .flatMap(entry -> entry.at(source.id()).stream())
            .map(LocalToken::address)
            .toList();
    if (!routes.isEmpty()
        && routes.stream()
            .allMatch(route -> registered.stream().allMatch(tokenOf(route)::equals))) {
      return Optional.of(single(symbol, routes));
    }
    String advice =
        routes.isEmpty()
            ? ""
            : "A token route carries a token with that symbol: to send it, give "
                + options(routes)
                + ".";
    choice.refuseOtherRoute(OPTION, symbol, all, source.id(), destination.id(), advice);
    require(
        ListedRoute.read(all.chains(), _ -> {}).stream()
            .noneMatch(route -> hasSymbol(route.token(), symbol)),
        (OPTION + " '" + symbol + "' has a token route, but none from " + source.label())
            + (" to " + destination.label() + ": see `mallard token list`"));
    return Optional.empty();
  }

  /**
   * Returns those of the token routes that match a symbol, either by their token on the source
   * chain or by the symbol under which the route as a whole is listed.
   */
  private List<RoutePair> withSymbol(String symbol, List<RoutePair> routes) throws IOException {
    if (routes.isEmpty()) {
      return routes;
    }
    List<RoutePort> named = new ArrayList<>();
    for (ListedRoute route :
        ListedRoute.read(TokenCatalog.reachable(chains, known, (_, _) -> {}).chains(), _ -> {})) {
      if (hasSymbol(route.token(), symbol)) {
        route.at().forEach(contract -> named.add(contract.port()));
      }
    }
    return filter(
        routes,
        route ->
            named.contains(route.source().route())
                || hasSymbol(route.source().route().metadata(), symbol));
  }

  private boolean bridgeCarries(BridgeAddress token) throws IOException {
    TokenId origin = source.tokenBridge().originOf(token);
    return origin.chain().equals(destination.id())
        || (origin.chain().equals(source.id())
            && source.tokenBridge().acceptsDeposits(token, destination.id())
            && chains.open(destination).tokenBridge().find(origin).isPresent());
  }

  private Choice overBridge(BridgeAddress token, List<RoutePair> others) {
    if (!others.isEmpty()) {
      out.println(
          "This transfer uses the TokenBridge. To use a token route instead, give "
              + options(others)
              + ".");
    }
    return new Choice(token, Optional.empty());
  }

  private Choice single(String text, List<RoutePair> found) {
    List<RoutePair> routes = withoutReplaced(found);
    require(
        routes.size() == 1,
        OPTION + " '" + text + "' has " + routes.size() + " token routes: give " + options(routes));
    return Choice.of(routes.getFirst());
  }

  private static List<RoutePair> withoutReplaced(List<RoutePair> routes) {
    return withoutReplaced(
        routes,
        route -> route.source().link().isOpen(),
        route -> List.of(tokenOf(route), route.destination().custody().token()));
  }

  /**
   * Returns the token routes without those that were replaced. A route counts as replaced if it is
   * closed, and an open route carries the same tokens.
   */
  private static <T> List<T> withoutReplaced(
      List<T> routes, Predicate<T> isOpen, Function<T, ?> tokens) {
    List<?> carried = routes.stream().filter(isOpen).map(tokens).toList();
    return routes.stream()
        .filter(route -> isOpen.test(route) || !carried.contains(tokens.apply(route)))
        .toList();
  }

  /**
   * Returns the wanted token routes, or none if they cannot be read. That is no error, because a
   * transfer over the TokenBridge does not depend on them.
   */
  private List<RoutePair> readOrSkip(IoFunction<RoutePair, Boolean> isWanted) {
    try {
      return filter(pairs(), isWanted);
    } catch (IOException unreadable) {
      out.println("The token routes could not be read: " + unreadable.getMessage());
      return List.of();
    }
  }

  private List<RoutePair> pairs() throws IOException {
    return hasRoutes() ? RoutePair.between(source, chains.open(destination)) : List.of();
  }

  private static List<RoutePair> filter(
      List<RoutePair> routes, IoFunction<RoutePair, Boolean> isWanted) throws IOException {
    List<RoutePair> wanted = new ArrayList<>();
    for (RoutePair route : routes) {
      if (isWanted.apply(route)) {
        wanted.add(route);
      }
    }
    return wanted;
  }

  private static boolean hasSymbol(TokenMetadata token, String symbol) {
    return !token.symbol().isEmpty() && token.symbol().equalsIgnoreCase(symbol.strip());
  }

  private static BridgeAddress tokenOf(RoutePair route) {
    return route.source().custody().token();
  }

  private static String options(List<RoutePair> routes) {
    return withoutReplaced(routes).stream()
        .map(route -> "--route " + route.source().route().address().toHex())
        .collect(Collectors.joining(" or "));
  }

  private void require(boolean condition, String error) {
    if (!condition) {
      throw usageError.apply(error);
    }
  }

  /**
   * Returns a token's number of decimals. If the token's contract does not report it, returns the
   * number with which the bridge created the corresponding wrapped token.
   */
  int decimals(Choice chosen) throws IOException {
    if (chosen.route().isPresent()) {
      return chosen.route().get().custody().decimals();
    }
    BridgeAddress token = chosen.token();
    OptionalInt reported = source.tokenBridge().metadata(token).decimals();
    if (reported.isPresent()) {
      return reported.getAsInt();
    }
    TokenCatalog catalog = TokenCatalog.open(chains, List.of(source.file(), destination));
    return catalog.at(source.id(), token).flatMap(entry -> entry.at(source.id())).stream()
        .flatMapToInt(local -> local.metadata().decimals().stream())
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                TokenText.label(source, token)
                    + " is not a token of this bridge: see `mallard token list`"));
  }

  /** Prints the token's address. The plan shows only the symbol, which any token can copy. */
  void announce(Choice chosen) throws IOException {
    if (!chosen.token().equals(BridgeAddress.ZERO)) {
      out.println("The transfer uses " + TokenText.label(source, chosen.token()) + ".");
    }
  }
}
