package dev.mallard.watcher;

import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.evidence.Connections;
import dev.mallard.watcher.key.ChainKey;
import dev.mallard.watcher.key.KeyRoles;
import dev.mallard.watcher.route.ChosenAllowances;
import dev.mallard.watcher.route.RouteListing;
import dev.mallard.watcher.view.Link;
import dev.mallard.watcher.view.Link.Fact;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which pairs of the watcher's chains are bridged to each other, and runs the audits of
 * these connections. It also follows the token routes that the chain files list, and alerts about
 * connected chains that it does not watch. A connection stays watched once it was found, whatever
 * the RPCs show later. One thread polls it.
 */
final class NetworkWatch {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkWatch.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
  private static final String OWNER = "connections";
  private static final String FAILURES_OWNER = "connection-failures";

  private static final String LISTING_OWNER = "listing";
  private static final String UNLISTED_OWNER = "unlisted";

  private final WatchContext context;
  private final Chains chains;
  private final KeyRoles roles;

  private final List<Member> members = new ArrayList<>();
  private final List<StreamWatch> streams = new ArrayList<>();
  private final List<AuditWatch> audits = new ArrayList<>();
  private Connections connections;
  private volatile State state;

  /**
   * The result of the last poll.
   *
   * @param streams the two streams of each connection, first the one whose source comes earlier in
   *     the watcher's list of chains
   * @param isComplete whether the watcher has a connection, and has looked for all others
   * @param auditedAt the start of the oldest among the connections' last audits
   */
  record State(List<StreamWatch> streams, boolean isComplete, Optional<Instant> auditedAt) {}

  private final class Member {
    final WatchedEndpoints chain;
    final Optional<ChainKey> key;
    final RouteListing listing;

    /**
     * When each token route was removed from the chain file. An entry lasts as long as the alert
     * about the removal.
     */
    final Map<BridgeAddress, Instant> dropped = new LinkedHashMap<>();

    final Poller<ChainDescriptor, List<Link>> poller;

    /**
     * The facts about this chain's connections on which a quorum of endpoints agrees; empty while
     * too few respond.
     */
    Optional<List<Link>> links = Optional.empty();

    boolean wasRead;
    Instant lastRead = context.now();
    Instant lastListing = context.now();

    Member(WatchedEndpoints chain) {
      this.chain = chain;
      Path records = context.store().folder().resolve("confirmations-" + chain.id());
      this.key = chain.guardian().map(account -> new ChainKey(account, chain.files(), records));
      this.listing = new RouteListing(chain.files().getFirst(), chain.path());
      this.poller = new Poller<>(context, chain.files(), TIMEOUT);
    }

    void poll() {
      List<ChainDescriptor> compared =
          unpaired().map(other -> other.chain.files().getFirst()).toList();
      Duration interval = links.isPresent() ? INTERVAL : RETRY_INTERVAL;
      poller.start(
          Collections.min(List.of(interval, context.settings().auditInterval())),
          file -> Link.read(chains.open(file), compared));
      List<List<Link>> found = poller.values();
      links = Optional.of(found).filter(all -> all.size() >= context.quorum()).map(context::agreed);
      if (links.isPresent()) {
        wasRead = true;
        lastRead = context.now();
      }
    }

    /** Returns the watcher's other chains that have no watched connection with this chain. */
    Stream<Member> unpaired() {
      return members.stream()
          .filter(other -> !other.equals(this) && !connections.contains(inboxes(this, other)));
    }

    WatchedEndpoints.Shared shared() {
      return new WatchedEndpoints.Shared(
          chains,
          key,
          roles,
          members.stream().map(one -> one.chain.id()).collect(Collectors.toSet()),
          listing);
    }

    BigInteger number() {
      return BigInteger.valueOf(chain.id().value());
    }

    boolean shows(Fact fact, Member other) {
      return links.orElse(List.of()).contains(new Link(other.number(), fact));
    }
  }

  /**
   * Restores the stored connections, without an RPC request. If the watcher has only two chains, it
   * assumes that they are connected, and watches them at once.
   */
  NetworkWatch(WatchContext context, Chains chains, List<WatchedEndpoints> watched)
      throws IOException {
    this.context = context;
    this.chains = chains;
    this.roles = new KeyRoles(watched.stream().allMatch(WatchedEndpoints::hasPausePolicy));

    this.connections = context.store().connections();
    watched.forEach(chain -> members.add(new Member(chain)));
    resolveAlertsOfRemovedChains();
    for (int i = 0; i < members.size(); i++) {
      for (Member second : members.subList(i + 1, members.size())) {
        if (members.size() == 2 || connections.contains(inboxes(members.get(i), second))) {
          open(members.get(i), second);
        }
      }
    }
    state = new State(List.copyOf(streams), knowsAllConnections(), Optional.empty());
  }

  /**
   * Ends the stored alerts about chains that this run of the watcher was not given. The operator
   * may remove a chain as long as none of its connections is watched.
   */
  private void resolveAlertsOfRemovedChains() {
    for (Alert alert : context.alerts().active()) {
      if (members.stream().noneMatch(one -> one.number().toString().equals(alert.chain()))) {
        Stream.of(OWNER, FAILURES_OWNER, LISTING_OWNER, UNLISTED_OWNER)
            .forEach(owner -> context.report(owner + "-" + alert.chain(), List.of()));
      }
    }
  }

  /** Returns the result of the last poll. Thread-safe. */
  State state() {
    return state;
  }

  /**
   * Returns the streams of newly found connections, which the caller must poll from then on.
   *
   * @throws IOException if a new connection's file in the data folder is damaged
   */
  List<StreamWatch> poll() throws IOException {
    int known = streams.size();
    members.forEach(this::followListing);
    members.forEach(Member::poll);
    for (Member first : members) {
      for (Member second : first.unpaired().toList()) {
        if (areConnected(first, second)) {
          open(first, second);
        }
      }
    }
    if (!connections.later().isEmpty()) {
      context.store().write(Connections.FILE, connections);
    }
    members.forEach(this::report);
    context.report("key", keyAlert().stream().toList());
    audits.forEach(AuditWatch::poll);
    Optional<Instant> auditedAt =
        audits.stream().allMatch(audit -> audit.auditedAt().isPresent())
            ? audits.stream().flatMap(audit -> audit.auditedAt().stream()).min(Instant::compareTo)
            : Optional.empty();
    state = new State(List.copyOf(streams), knowsAllConnections(), auditedAt);
    return state.streams().subList(known, streams.size());
  }

  /** Returns the number of token route contracts that all chain files together list. */
  int routeCount() {
    return members.stream().mapToInt(one -> one.listing.routes().size()).sum();
  }

  private void followListing(Member member) {
    String owner = LISTING_OWNER + "-" + member.chain.id();
    List<BridgeAddress> before = member.listing.routes();
    try {
      member.listing.poll(context.now());
      member.lastListing = context.now();
      context.report(owner, List.of());
    } catch (IOException | RuntimeException unusable) {
      // No damage to a file may end the watcher, even if a parser does not expect it.
      if (context.hasPassed(RouteListing.SETTLE_TIME, member.lastListing)) {
        context.report(
            owner,
            List.of(
                alert(
                    AlertKind.UNWATCHED,
                    member,
                    LISTING_OWNER,
                    ("the file of "
                            + member.chain.label()
                            + " cannot be used, so only the routes that it listed before are watched: ")
                        + Objects.requireNonNullElse(unusable.getMessage(), unusable.toString()),
                    "repair the file. If it is right, restart the watcher")));
      }
    }
    reportListing(member, before);
    for (ChainDescriptor endpoint : member.chain.files()) {
      chains.closeIf(file -> member.listing.isOutdated(file, endpoint));
    }
  }

  /**
   * Reports the token routes that were added to or removed from a chain file. A removed route is
   * neither protected nor alerted about, so its removal raises an alert, not just a log line.
   */
  private void reportListing(Member member, List<BridgeAddress> before) {
    List<BridgeAddress> listed = member.listing.routes();
    String label = member.chain.label();
    listed.stream()
        .filter(route -> !before.contains(route))
        .forEach(route -> LOG.info("Now watching route {} on {}", route.toHex(), label));
    before.forEach(route -> member.dropped.put(route, context.now()));
    listed.forEach(member.dropped::remove);
    member.dropped.values().removeIf(time -> context.hasPassed(ChangeWatch.ALERT_TIME, time));
    context.report(
        UNLISTED_OWNER + "-" + member.chain.id(),
        member.dropped.keySet().stream()
            .map(route ->
                alert(
                    AlertKind.CHANGE,
                    member,
                    UNLISTED_OWNER + "-" + RouteWatch.subjectOf(route),
                    "route "
                        + route.toHex()
                        + " on "
                        + label
                        + " is no longer watched, because that chain's file no longer lists it",
                    "if you did not mean to unlist it, run `mallard route list`"))
            .toList());
  }

  private Optional<Alert> keyAlert() {
    if (roles.lacksPausePolicy()) {
      return Optional.of(
          Alert.general(
              AlertKind.GUARDIAN,
              "the key is a guardian's, but --pause-unchecked is missing, so it pauses only on proof",
              "restart the watcher with --pause-unchecked SECONDS or --pause-unchecked never"));
    }
    for (BridgeAddress named : context.settings().allowances().named().keySet()) {
      if (members.stream().noneMatch(one -> one.listing.routes().contains(named))) {
        return Optional.of(
            Alert.general(
                AlertKind.ALLOWANCE,
                ChosenAllowances.OPTION + " names " + named.toHex() + ", which no chain file lists",
                "list that route, or restart the watcher with the right address"));
      }
    }
    return Optional.of(
            Alert.general(
                AlertKind.VERIFIER,
                "the key is neither a guardian nor the verifier of a listed route",
                "check the key and the chain files' routes; `mallard audit` shows the roles"))
        .filter(_ -> knowsAllConnections() && roles.isUnused());
  }

  private boolean knowsAllConnections() {
    return !audits.isEmpty()
        && members.stream().allMatch(one -> one.wasRead || one.unpaired().findAny().isEmpty());
  }

  /**
   * Returns whether two chains' deployments are bridged to each other. Both chains must confirm it,
   * because comparing with another deployment would make genuine entries look forged. One chain's
   * word suffices if its Inbox has accepted entries, so that a source cannot escape the watcher by
   * denying the connection.
   */
  private static boolean areConnected(Member first, Member second) {
    if (Stream.of(first, second).anyMatch(one -> one.links.isEmpty())
        || first.shows(Fact.FOREIGN, second)
        || second.shows(Fact.FOREIGN, first)) {
      return false;
    }
    return (first.shows(Fact.MATCHING, second) && second.shows(Fact.MATCHING, first))
        || first.shows(Fact.USED, second)
        || second.shows(Fact.USED, first);
  }

  private static Set<String> inboxes(Member first, Member second) {
    return Set.of(first.chain.inbox(), second.chain.inbox());
  }

  private void open(Member one, Member other) throws IOException {
    WatchedEndpoints first = one.chain;
    WatchedEndpoints second = other.chain;
    WatchContext own = context.within(scope(one, other));
    StreamWatch toSecond =
        new StreamWatch(own, first.streamTo(second, other.shared(), one.key, own));
    StreamWatch toFirst =
        new StreamWatch(own, second.streamTo(first, one.shared(), other.key, own));
    audits.add(
        new AuditWatch(
            own,
            new AuditPairs(
                first.audited(own, chains, one.listing, toFirst::isDestinationAdvancing),
                second.audited(own, chains, other.listing, toSecond::isDestinationAdvancing))));
    if (!connections.contains(inboxes(one, other))) {
      connections = connections.with(inboxes(one, other));
      context.store().write(Connections.FILE, connections);
      LOG.info("Now watching the connection between {} and {}", first.label(), second.label());
    }
    streams.addAll(List.of(toSecond, toFirst));
  }

  private WatchContext.Scope scope(Member one, Member other) {
    boolean isOrdered = one.number().compareTo(other.number()) < 0;
    WatchedEndpoints low = (isOrdered ? one : other).chain;
    WatchedEndpoints high = (isOrdered ? other : one).chain;
    return new WatchContext.Scope(
        connections.original().equals(inboxes(one, other)) ? "" : low.id() + "+" + high.id(),
        members.size() == 2 ? "" : "between " + low.label() + " and " + high.label() + ": ");
  }

  /**
   * Updates the alerts about a chain's connections. While too few of its endpoints respond, the
   * earlier alerts stay active.
   */
  private void report(Member member) {
    String failures = FAILURES_OWNER + "-" + member.chain.id();
    member.links.ifPresent(
        links -> context.report(OWNER + "-" + member.chain.id(), findings(member, links)));
    // Alert only if this chain could still have an undiscovered connection. If it has a watched
    // connection with every other chain, the watches of those streams report the outage.
    boolean isBlind =
        member.links.isEmpty()
            && member.unpaired().findAny().isPresent()
            && context.hasPassed(context.settings().grace(), member.lastRead);
    if (isBlind) {
      context.report(failures, List.of(unreadable(member)));
    } else if (member.links.isPresent() || member.unpaired().findAny().isEmpty()) {
      context.report(failures, List.of());
    }
  }

  private List<Alert> findings(Member member, List<Link> links) {
    List<Alert> alerts = new ArrayList<>();
    String label = member.chain.label();
    for (Link link : links) {
      if (link.fact() == Fact.LISTED && !isExpected(link.remote())) {
        alerts.add(
            alert(
                AlertKind.UNWATCHED,
                member,
                link.remote().toString(),
                (label + " is connected to chain " + link.remote())
                    + ", which this watcher does not watch: it would not notice a forgery from there",
                "restart the watcher with that chain's file too. If another watcher covers it, or it has no contracts, add --ignore-chain "
                    + link.remote()));
      }
    }
    for (Member other : member.unpaired().toList()) {
      if (member.shows(Fact.FOREIGN, other)) {
        alerts.add(
            alert(
                AlertKind.MISMATCH,
                member,
                other.number().toString(),
                (label + " is connected to other contracts on " + other.chain.label())
                    + " than that chain's file names, so the connection is not watched",
                "restart the watcher with the right chain files; `mallard connect --dry-run` compares two"));
      } else if (member.shows(Fact.LISTED, other) && other.links.isPresent()) {
        alerts.add(
            alert(
                AlertKind.UNWATCHED,
                member,
                other.number().toString(),
                (label + " is connected to " + other.chain.label())
                    + ", which has not confirmed that, so the connection is not watched yet",
                "the administrators finish `mallard connect`; if they have, see the other alerts"));
      }
    }
    boolean isAlone =
        member.unpaired().count() == members.size() - 1
            && member.unpaired().noneMatch(other -> member.shows(Fact.LISTED, other));
    if (isAlone) {
      alerts.add(
          alert(
              AlertKind.UNWATCHED,
              member,
              "",
              label + " is connected to none of the watcher's other chains",
              "check its chain file. The watcher finds a new connection without a restart"));
    }
    return alerts;
  }

  private boolean isExpected(BigInteger remote) {
    return Stream.concat(
            members.stream().map(one -> one.chain.id()), context.settings().ignored().stream())
        .map(RsmId::value)
        .map(BigInteger::valueOf)
        .anyMatch(remote::equals);
  }

  private static Alert unreadable(Member member) {
    return alert(
        AlertKind.NO_QUORUM,
        member,
        OWNER,
        ("the connections of "
                + member.chain.label()
                + " cannot be read, so one could go unwatched: ")
            + member.poller.error().orElse("no response yet"),
        "repair or replace its RPC endpoints");
  }

  private static Alert alert(
      AlertKind kind, Member member, String subject, String detail, String remedy) {
    return new Alert(kind, member.chain.id().toString(), subject, detail, remedy);
  }
}
