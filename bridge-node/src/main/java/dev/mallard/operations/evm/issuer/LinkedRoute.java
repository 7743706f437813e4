package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.route.RouteTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A token route's contracts on all its chains, found by following their links. A link is the record
 * in one of the contracts that names its counterpart on another chain.
 *
 * @param unread the linked contracts that could not be verified
 * @param correctable the wrong links that can still be replaced, each as the stream from the chain
 *     that stores the link to the chain that it names
 */
public record LinkedRoute(
    SequencedMap<RsmId, RouteEnd> byChain, Map<RsmId, Unread> unread, Set<StreamId> correctable) {
  /**
   * A linked contract that could not be verified.
   *
   * @param lacksFile whether the only reason is that the command has no file of its chain
   * @param isForeign whether it was read, and is not a released token route for its chain's Outbox
   */
  public record Unread(
      BridgeAddress address, boolean lacksFile, boolean isForeign, String reason) {}

  public List<RouteEnd> ends() {
    return List.copyOf(byChain.values());
  }

  /**
   * Returns the token's name and symbol, preferably from a chain on which it is an ERC-20 token.
   */
  public TokenMetadata token() {
    return ends().stream()
        .sorted(Comparator.comparing(end -> end.custody().isNative()))
        .map(RouteEnd::token)
        .reduce(TokenMetadata.UNKNOWN, TokenMetadata::or);
  }

  /** Returns the symbol, if there is one, with the address of the first contract. */
  public String label() {
    return (token().symbol().isEmpty() ? "" : token().symbol() + " at ")
        + ends().getFirst().label();
  }

  /** Returns whether the text is a symbol or an address of the route's tokens or contracts. */
  public boolean isNamed(String text) {
    return ends().stream()
        .anyMatch(end ->
            text.equalsIgnoreCase(end.address().toHex())
                || (!end.custody().isNative()
                    && text.equalsIgnoreCase(end.custody().token().toHex()))
                || (!text.isEmpty() && text.equalsIgnoreCase(end.token().symbol())));
  }

  /** Returns the contract that the route has on a chain, whether or not it was read. */
  Optional<BridgeAddress> addressOn(RsmId chain) {
    return Optional.ofNullable(byChain.get(chain))
        .map(RouteEnd::address)
        .or(() -> Optional.ofNullable(unread.get(chain)).map(Unread::address));
  }

  List<RsmId> chains() {
    return Stream.concat(byChain.keySet().stream(), unread.keySet().stream()).toList();
  }

  /**
   * Returns the chains on which the route locks the token. For a chain whose contract was not read,
   * it relies on what the other contracts' {@link RouteLink}s say about it.
   */
  List<RsmId> lockingChains() {
    return chains().stream()
        .filter(chain -> {
          RouteEnd known = byChain.get(chain);
          return known != null
              ? known.custody().mode() == RouteMode.LOCK
              : ends().stream()
                  .flatMap(end -> Stream.ofNullable(end.links().get(chain)))
                  .anyMatch(RouteLink::isLocking);
        })
        .toList();
  }

  /**
   * Returns the errors in the route's contracts and in their {@link RouteLink}s to each other.
   * Missing links are left to {@link #missingLinks}.
   */
  public List<String> errors() {
    return Stream.concat(readFailures().stream(), provenErrors().stream()).toList();
  }

  /**
   * Returns the {@link #errors}, except those about wrong {@link RouteLink}s that the issuer can
   * still replace.
   */
  List<String> uncorrectableErrors() {
    return Stream.concat(readFailures().stream(), provenErrors(correctable).stream()).toList();
  }

  /**
   * Returns the errors that were found in the route's contracts and in their {@link RouteLink}s,
   * without those that only say that a chain could not be read.
   */
  List<String> provenErrors() {
    return provenErrors(Set.of());
  }

  private List<String> provenErrors(Set<StreamId> ignored) {
    List<String> errors = new ArrayList<>();
    for (RouteEnd end : ends()) {
      if (!end.token().decimals().equals(OptionalInt.of(end.custody().decimals()))) {
        errors.add(
            "the token of "
                + end.label()
                + " does not report the "
                + end.custody().decimals()
                + " decimals that the route assumes");
      }
      end.links()
          .forEach((remote, link) -> {
            if (!ignored.contains(new StreamId(end.id(), remote))) {
              faultOf(end, remote, link)
                  .ifPresent(fault ->
                      errors.add(subject(end, remote) + fault + ": " + correction(end, remote)));
            }
          });
    }
    if (lockingChains().size() > 1) {
      errors.add("more than one chain locks the token");
    }
    return errors;
  }

  private Optional<String> faultOf(RouteEnd end, RsmId remote, RouteLink link) {
    String names = " names " + Eip55.checksummed(link.peer());
    BridgeAddress expected = addressOn(remote).orElse(link.peer());
    if (!link.peer().equals(expected)) {
      return Optional.of(names + ", and not " + Eip55.checksummed(expected));
    }
    RouteEnd peer = byChain.get(remote);
    if (peer == null) {
      Unread named = unread.get(remote);
      if (named == null) {
        return Optional.of(names + ", which is not this route's contract");
      }
      return named.isForeign()
          ? Optional.of(names + ", which is not a release's token route for that chain's Outbox")
          : Optional.empty();
    }
    if (end.describes(peer)) {
      return Optional.empty();
    }
    return Optional.of(
        link.decimals() == peer.custody().decimals()
            ? " is wrong about whether that chain locks the token"
            : (" assumes " + link.decimals() + " decimals instead of " + peer.custody().decimals())
                + ", so it pays wrong amounts");
  }

  private String correction(RouteEnd end, RsmId remote) {
    if (correctable.contains(new StreamId(end.id(), remote))) {
      return "it has carried no transfer, so "
          + issuerOf(end)
          + " corrects it by repeating `mallard route deploy`";
    }
    String pause = "run `mallard route pause --at " + end.id() + " --with " + remote + "`";
    return ends().stream().anyMatch(RouteEnd::isOf050)
        ? "a route with a contract of release 0.5.0 cannot correct it, so " + pause
        : "it can no longer be corrected, so "
            + pause
            + ", and then `mallard route replace "
            + arguments(end)
            + "`";
  }

  private static String subject(RouteEnd end, RsmId remote) {
    return "the link of " + end.label() + " with " + chainLabel(remote);
  }

  private static String arguments(RouteEnd end) {
    return Eip55.checksummed(end.address()) + " --at " + end.id();
  }

  private static String issuerOf(RouteEnd end) {
    return "its issuer " + Eip55.checksummed(end.roles().issuer());
  }

  /**
   * Returns whether all of the route's contracts control their token: none has handed it to a
   * successor, and none awaits it from a predecessor.
   */
  public boolean isInService() {
    return ends().stream().allMatch(RouteEnd::isInService);
  }

  /**
   * Returns whether each of this route's contracts has handed its token to the contract of {@code
   * other} on the same chain.
   */
  public boolean isReplacedBy(LinkedRoute other) {
    return ends().stream()
        .allMatch(end ->
            end.successor().isPresent() && end.successor().equals(other.addressOn(end.id())));
  }

  /** Returns a sentence for each contract that has handed its token to a successor. */
  public List<String> successors() {
    List<String> found = new ArrayList<>();
    for (RouteEnd end : ends()) {
      end.successor()
          .map(Eip55::checksummed)
          .ifPresent(next ->
              found.add(
                  (end.label() + " has handed its token to the successor " + next)
                      + (": once `mallard route replace` has finished, run `mallard route list "
                          + next
                          + " --at "
                          + end.id()
                          + "`. If that route is on another bridge, or was replaced too, unlist this one")));
    }
    return found;
  }

  /**
   * Returns a sentence for each contract that has handed its token to a successor, and for each
   * contract that still waits for its predecessor to hand over the token.
   */
  List<String> handOvers() {
    return Stream.concat(
            successors().stream(),
            ends().stream()
                .filter(RouteEnd::awaitsHandOver)
                .map(end ->
                    (end.label() + " is a successor that awaits its hand-over: ")
                        + (issuerOf(end) + " finishes `mallard route replace`")))
        .toList();
  }

  List<String> drainingLinks() {
    return linksIn(
        RouteLink.Stage.DRAINING,
        end ->
            (" is draining, and takes no new transfer: " + issuerOf(end))
                + (" finishes `mallard route replace " + arguments(end) + "`, or reopens it with")
                + (" `mallard route replace --abort " + arguments(end) + "`"));
  }

  /**
   * Returns why the route takes no transfers between some of its chains, apart from pauses. If the
   * route is being replaced by a successor, only that is reported, since it explains the rest.
   */
  public List<String> closures() {
    List<String> replacement =
        Stream.concat(handOvers().stream(), drainingLinks().stream()).toList();
    return replacement.isEmpty()
        ? linksIn(
            RouteLink.Stage.CLOSED,
            end -> " is closed: " + issuerOf(end) + " opens it by repeating `mallard route deploy`")
        : replacement;
  }

  private List<String> linksIn(RouteLink.Stage stage, Function<RouteEnd, String> predicate) {
    return ends().stream()
        .filter(RouteEnd::isInService)
        .flatMap(end ->
            end.links().entrySet().stream()
                .filter(one -> one.getValue().stage() == stage)
                .map(one -> subject(end, one.getKey()) + predicate.apply(end)))
        .toList();
  }

  /**
   * Returns a sentence for each contract that is not proven to have been created by a release's
   * constructor.
   *
   * @param warnings gets a sentence for each contract whose issuer has changed
   */
  public List<String> unproven(Consumer<String> warnings) {
    List<Finding> findings = checkCreations();
    Finding.sentences(findings, Severity.WARNING).forEach(warnings);
    return Stream.of(Severity.ERROR, Severity.UNVERIFIED)
        .flatMap(severity -> Finding.sentences(findings, severity).stream())
        .toList();
  }

  List<Finding> checkCreations() {
    List<Finding> findings = new ArrayList<>();
    for (RouteEnd end : ends()) {
      Creation.check(end, findings)
          .filter(creation -> !creation.firstOwner().equals(end.roles().issuer()))
          .ifPresent(creation ->
              findings.add(
                  AuditCode.OWNER_CHANGED.warning(
                      creation.describeHandOver(end.label(), "issuer"))));
    }
    return findings;
  }

  /** Returns those of the {@link #errors} that only say that a linked chain could not be read. */
  List<String> readFailures() {
    return unread.values().stream()
        .filter(one -> !one.lacksFile() && !one.isForeign())
        .map(Unread::reason)
        .toList();
  }

  /**
   * Returns a sentence for each contract that lacks a {@link RouteLink} back to a contract that
   * names it, and for each contract that is linked with no chain at all.
   */
  public List<String> missingLinks() {
    List<String> missing = new ArrayList<>();
    for (RouteEnd end : ends()) {
      String remedy =
          (": " + issuerOf(end))
              + (end.isInService()
                  ? " runs `mallard route deploy`"
                  : " runs `mallard route replace`");
      List<RouteEnd> waiting =
          ends().stream()
              .filter(peer -> peer.names(end) && !end.links().containsKey(peer.id()))
              .toList();
      waiting.forEach(peer ->
          missing.add(end.label() + " is not linked with " + chainLabel(peer.id()) + remedy));
      if (waiting.isEmpty() && end.links().isEmpty()) {
        missing.add(end.label() + " is not linked with any chain" + remedy);
      }
    }
    return missing;
  }

  /** Returns a sentence for each linked chain whose file the command lacks. */
  public List<String> unverified() {
    return unread.values().stream().filter(Unread::lacksFile).map(Unread::reason).toList();
  }

  /**
   * Returns a warning if only some of the route's chains have a verifier, the account that confirms
   * payouts above the rate limit.
   */
  public static Optional<String> partialVerification(Map<RsmId, RouteRoles> roles) {
    List<String> without =
        roles.entrySet().stream()
            .filter(one -> one.getValue().verifier().isEmpty())
            .map(one -> chainLabel(one.getKey()))
            .toList();
    return without.isEmpty() || without.size() == roles.size()
        ? Optional.empty()
        : Optional.of(
            "the route has no verifier on "
                + String.join(" and ", without)
                + ". Tokens that are forged there travel on in genuine messages, so a verifier protects the route only if every chain has one");
  }

  public SequencedMap<RsmId, RouteRoles> roles() {
    SequencedMap<RsmId, RouteRoles> roles = new LinkedHashMap<>();
    byChain.forEach((chain, end) -> roles.put(chain, end.roles()));
    return roles;
  }

  /** Says whom the token's holders trust, whether or not the route is listed yet. */
  public String describeTrust() throws IOException {
    Map<RsmId, Deployment> listing = new HashMap<>();
    byChain.forEach((chain, end) -> listing.put(chain, listingOnly(end)));
    return RouteTrust.describe(
        ends().stream().<RoutePort>map(RouteEnd::contract).toList(),
        chain -> Optional.ofNullable(listing.get(chain)));
  }

  private static Deployment listingOnly(RouteEnd end) {
    ChainFile file = end.chain().file().with(ListedApplications.NONE.withRoute(end.address()));
    return new EvmDeployment(new DeployedChain(file, end.chain().chain()));
  }
}
