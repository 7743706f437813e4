package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Box;
import dev.mallard.chain.algorand.internal.algod.BoxNames;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.Candidate;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Reads the state of a deployment at algod's last round. Two reads can see different rounds. A
 * value that cannot be decoded causes an {@link AlgodException.Malformed}.
 */
public record BridgeReader(Algod algod, BridgeApps apps) {
  /**
   * The maximum number of boxes that one request lists, for boxes whose names end in a number such
   * as a chain id or an epoch.
   */
  public static final int NUMBERS_MAX = 4_096;

  /** The most bonds that one request lists. */
  private static final int BONDS_PER_REQUEST = 1_000;

  /**
   * The start of a listing of boxes with one name prefix, as of a round. The keys are the names
   * without that prefix, in ascending order.
   */
  public record Listing<T>(long round, List<T> keys, boolean hasMore) {

    private <U> Listing<U> map(Function<T, U> decode) {
      return new Listing<>(round, keys.stream().map(decode).toList(), hasMore);
    }
  }

  /** The content of a box after a round. */
  public record At<T>(long round, T value) {}

  /**
   * The global state of the Outbox, the Inbox and the StakeRegistry. Algod does not say which round
   * it is from.
   *
   * @param settings the deployment's parameters, with the current guardian
   * @param destinations the connected chains
   * @param generation empty if no release has the Outbox's programs
   */
  public record Globals(
      AppSettings settings,
      Address admin,
      List<RsmId> destinations,
      Optional<Generation> generation) {}

  /**
   * Finds a deployment by its Outbox. Returns empty unless all four applications have the programs
   * of one {@link Generation}.
   */
  public static Optional<BridgeApps> find(Algod algod, long outboxId) throws AlgodException {
    Application outbox = algod.application(outboxId);
    long inbox = outbox.uint64("inbox").orElse(0L);
    long registry = outbox.uint64("registry").orElse(0L);
    Optional<Generation> generation = Generation.of(outbox);
    boolean isBridge =
        generation.isPresent()
            && inbox != 0
            && generation.get().inbox().matches(algod.application(inbox))
            && generation.get().registry().matches(algod.application(registry))
            && generation
                .get()
                .tokenBridge()
                .matches(algod.application(BridgeApps.tokenBridge(outbox)));
    return isBridge ? Optional.of(BridgeApps.of(outboxId, inbox, registry)) : Optional.empty();
  }

  /** Finds a complete deployment by its Inbox or its StakeRegistry. */
  public static Optional<BridgeApps> findByMember(Algod algod, long application)
      throws AlgodException {
    Optional<Long> outbox = algod.application(application).uint64("outbox");
    return outbox.isEmpty()
        ? Optional.empty()
        : find(algod, outbox.get()).filter(apps -> apps.contains(application));
  }

  /**
   * Returns whether the Outbox names the other applications, and all have one release's programs.
   */
  public boolean isComplete() throws AlgodException {
    return find(algod, apps.outbox().id()).equals(Optional.of(apps));
  }

  /** Returns whether the applications are one deployment of a chain, which may be unfinished. */
  public boolean isDeploymentOf(RsmId chain) throws AlgodException {
    try {
      Application outbox = algod.application(apps.outbox().id());
      if (Generation.of(outbox).isEmpty()
          || !outbox.uint64("chain").equals(Optional.of(chain.value()))) {
        return false;
      }
      if (CreatedApps.isLinked(outbox)) {
        return isComplete();
      }
      for (long id : List.of(apps.inbox().id(), apps.registry().id())) {
        Application app = algod.application(id);
        // Any account can create an application that names this Outbox, so the creator must match
        // too.
        if (!apps.programs(outbox).apply(id).orElseThrow().matches(app)
            || !app.creator().equals(outbox.creator())
            || !app.uint64("outbox").equals(Optional.of(apps.outbox().id()))) {
          return false;
        }
      }
      return apps.inbox().id() != apps.registry().id();
    } catch (AlgodException.NotFound absent) {
      return false;
    }
  }

  public Globals globals() throws AlgodException {
    Application outbox = algod.application(apps.outbox().id());
    Application inbox = algod.application(apps.inbox().id());
    Application registry = algod.application(apps.registry().id());
    return decoded(() -> {
      Bytes chains = outbox.bytes("destinations").orElse(Bytes.EMPTY);
      return new Globals(
          new AppSettings(
              new RsmId(outbox.uint64("chain").orElse(0L)),
              role(outbox, "guardian"),
              outbox.uint64("notice_seconds").orElse(0L),
              inbox.uint64("window_rounds").orElse(0L),
              RegistryRules.decode(registry.bytes("rules").orElse(Bytes.EMPTY))),
          role(outbox, "admin"),
          IntStream.range(0, chains.size() / Long.BYTES)
              .mapToLong(i -> chains.getLong(i * Long.BYTES))
              .filter(id -> id > 0)
              .mapToObj(RsmId::new)
              .toList(),
          Generation.of(outbox));
    });
  }

  /** Returns the chains to which the Outbox sends. */
  public List<RsmId> destinations() throws AlgodException {
    return chains(apps.outbox().id());
  }

  public Optional<At<StreamBox>> stream(RsmId destination) throws AlgodException {
    return box(apps.outbox().id(), name('s', destination), StreamBox::decode);
  }

  /**
   * Returns the stream's accumulator after {@code count} entries, if the Outbox has recorded it.
   * Accounts have one recorded to claim a refund or to report a validator.
   */
  public Optional<At<Hash32>> accumulator(RsmId destination, long count) throws AlgodException {
    return box(
        apps.outbox().id(),
        name('a', destination, Bytes.ofUnsignedLong(count)),
        value -> Hash32.of(value.toArray()));
  }

  /** Returns the lowest count from {@code from} on whose accumulator the Outbox has recorded. */
  public Optional<Long> recordedCount(RsmId destination, long from) throws AlgodException {
    return numbers(apps.outbox().id(), name('a', destination), from, 1).keys().stream().findFirst();
  }

  /**
   * Lists the hashes of the incoming entries, from all chains, that the Outbox keeps in boxes until
   * they are retried or a refund is claimed with them.
   */
  public Listing<Hash32> keptEntries() throws AlgodException {
    return firstKeys(
            apps.outbox().id(), Bytes.of('k'), Hash32.HASH_BYTES, Bytes.EMPTY, BoxNames.LIMIT_MAX)
        .map(key -> Hash32.of(key.toArray()));
  }

  /**
   * Returns whether the Outbox has a box for an incoming entry: an answer whose callback waits for
   * a retry, or a payout's cancellation with which a refund can be claimed.
   */
  public boolean isKept(Hash32 entryHash) throws AlgodException {
    return algod.box(apps.outbox().id(), name('k', Bytes.wrap(entryHash.toBytes()))).isPresent();
  }

  /**
   * Returns the unpaid fees that a remote validator has earned by submitting deliveries. They
   * exclude its part of the fees that all validators share by stake.
   */
  public long deliveryFees(RsmId chain, BridgeAddress key) throws AlgodException {
    return box(apps.outbox().id(), name('f', chain, Bytes.wrap(key.toBytes())), Bytes::toLong)
        .map(At::value)
        .orElse(0L);
  }

  /**
   * Returns how much of the fees that are shared by stake each of a remote chain's validators has
   * been paid, in the order of the trusted validator set.
   */
  public List<Long> paidShares(RsmId chain) throws AlgodException {
    Bytes rows =
        algod.box(apps.outbox().id(), name('p', chain)).map(Box::value).orElse(Bytes.EMPTY);
    return IntStream.range(0, rows.size() / Long.BYTES)
        .mapToObj(row -> rows.getLong(row * Long.BYTES))
        .toList();
  }

  /** Returns the chains whose entries the Inbox accepts. */
  public List<RsmId> sources() throws AlgodException {
    return chains(apps.inbox().id());
  }

  public Optional<At<SourceBox>> source(RsmId source) throws AlgodException {
    return box(apps.inbox().id(), name('s', source), SourceBox::decode);
  }

  /**
   * Lists the numbers of the oldest {@link Page}s, the boxes in which the Inbox records a source's
   * pending entries.
   */
  public Listing<Long> pages(RsmId source, int limit) throws AlgodException {
    return numbers(apps.inbox().id(), name('p', source), 0, limit);
  }

  /** Returns the Inbox's record of 64 consecutive entries, or empty if none of them is pending. */
  public Optional<At<Page>> page(RsmId source, long number) throws AlgodException {
    return box(
        apps.inbox().id(),
        name('p', source, Bytes.ofUnsignedLong(number)),
        value -> Page.decode(number, value));
  }

  /**
   * Returns the remote validator set that the Inbox trusted in the given state, or empty if the
   * Inbox has switched to another set since. The state gives the set's size, because the box can
   * hold leftover rows of a larger, earlier set.
   */
  public Optional<StoredTable> trustedTable(RsmId source, SourceBox state) throws AlgodException {
    int size = StoredTable.size(state.validators());
    Optional<Bytes> payload =
        algod
            .box(apps.inbox().id(), name('t', source))
            .map(Box::value)
            .filter(value -> value.size() >= size && value.getLong(1) == state.epoch());
    return decoded(() -> payload.map(value -> StoredTable.decode(source, value.slice(0, size))));
  }

  /** Returns the StakeRegistry's state, or empty before {@code initialize}. */
  public Optional<At<RegistryState>> registryState() throws AlgodException {
    return box(apps.registry().id(), Bytes.of('s'), RegistryState::decode);
  }

  public Optional<At<List<Candidate>>> candidates() throws AlgodException {
    return box(apps.registry().id(), Bytes.of('c'), Candidate::decodeAll);
  }

  /** Lists the first bridge keys that have a bond, as many as one request returns. */
  public Listing<BridgeAddress> firstBondedKeys() throws AlgodException {
    return firstKeys(
            apps.registry().id(),
            Bytes.of('b'),
            BridgeAddress.ADDRESS_BYTES,
            Bytes.EMPTY,
            BONDS_PER_REQUEST)
        .map(key -> BridgeAddress.of(key.toArray()));
  }

  /**
   * Returns all bridge keys that have a bond, or empty if the listing is still incomplete after
   * {@code keysMax} keys.
   */
  public Optional<List<BridgeAddress>> bondedKeys(int keysMax) throws AlgodException {
    return allNames(apps.registry().id(), Bytes.of('b'), BONDS_PER_REQUEST, keysMax)
        .map(names ->
            keysIn(names, 1, BridgeAddress.ADDRESS_BYTES).stream()
                .map(key -> BridgeAddress.of(key.toArray()))
                .toList());
  }

  /** Returns the epochs of the oldest local validator sets that are stored, in ascending order. */
  public List<Long> storedEpochs() throws AlgodException {
    return numbers(apps.registry().id(), Bytes.of('t'), 0, NUMBERS_MAX).keys();
  }

  public Optional<At<Bond>> bond(BridgeAddress key) throws AlgodException {
    return box(apps.registry().id(), name('b', Bytes.wrap(key.toBytes())), Bond::decode);
  }

  /**
   * Returns this chain's validator set of an epoch, or empty if it has not begun or was deleted.
   */
  public Optional<At<StoredTable>> localTable(RsmId chain, Epoch epoch) throws AlgodException {
    // Skip the box's first 32 bytes, which name the account that paid for the box.
    return box(
        apps.registry().id(),
        name('t', Bytes.ofUnsignedLong(epoch.number())),
        value -> StoredTable.decode(chain, value.slice(Math.min(Bytes32.SIZE, value.size()))));
  }

  /**
   * Returns an account's balance and minimum balance. The balance is zero if the account does not
   * exist.
   */
  public Account account(Address address) throws AlgodException {
    return algod.account(address);
  }

  /** Returns an account's holding of an asset, or empty if it has not opted in. */
  public Optional<Holding> holding(Address account, long asset) throws AlgodException {
    return algod.holding(account, asset);
  }

  /**
   * Returns an asset's parameters. They are empty for ALGO, and for an unknown or destroyed asset.
   */
  public Optional<Asset> asset(long id) throws AlgodException {
    return id == 0 ? Optional.empty() : algod.asset(id);
  }

  /**
   * Returns all box names with a prefix, or empty if the listing is still incomplete after {@code
   * namesMax} names.
   */
  Optional<List<Bytes>> allNames(long application, Bytes prefix, int perRequest, int namesMax)
      throws AlgodException {
    List<Bytes> names = new ArrayList<>();
    while (names.size() < namesMax) {
      Bytes after = names.isEmpty() ? Bytes.EMPTY : names.getLast();
      BoxNames page = algod.boxNames(application, prefix, after, perRequest, OptionalLong.empty());
      names.addAll(page.names());
      if (!page.hasMore()) {
        return Optional.of(names);
      }
    }
    return Optional.empty();
  }

  /** Returns the keys that follow a prefix in box names, and skips names of another length. */
  static List<Bytes> keysIn(List<Bytes> names, int prefixBytes, int keyBytes) {
    return names.stream()
        .filter(name -> name.size() == prefixBytes + keyBytes)
        .map(name -> name.slice(prefixBytes))
        .toList();
  }

  private Listing<Bytes> firstKeys(
      long application, Bytes prefix, int keyBytes, Bytes after, int limit) throws AlgodException {
    BoxNames page = algod.boxNames(application, prefix, after, limit, OptionalLong.empty());
    return new Listing<>(
        page.round(), keysIn(page.names(), prefix.size(), keyBytes), page.hasMore());
  }

  private Listing<Long> numbers(long application, Bytes prefix, long from, int limit)
      throws AlgodException {
    Bytes after =
        from == 0 ? Bytes.EMPTY : Bytes.concatenate(prefix, Bytes.ofUnsignedLong(from - 1));
    return firstKeys(application, prefix, Long.BYTES, after, limit).map(key -> key.getLong(0));
  }

  private List<RsmId> chains(long application) throws AlgodException {
    return numbers(application, Bytes.of('s'), 0, NUMBERS_MAX).keys().stream()
        .filter(id -> id > 0)
        .map(RsmId::new)
        .toList();
  }

  /** Reads and decodes a box of any application. */
  <T> Optional<At<T>> box(long application, Bytes name, Function<Bytes, T> decode)
      throws AlgodException {
    Optional<Box> box = algod.box(application, name);
    return decoded(() -> box.map(found -> new At<>(found.round(), decode.apply(found.value()))));
  }

  private <T> T decoded(Supplier<T> decode) throws AlgodException {
    try {
      return decode.get();
    } catch (IllegalArgumentException e) {
      throw new AlgodException.Malformed(
          "algod at " + algod.name() + ": invalid application state: " + e.getMessage());
    }
  }

  private static Address role(Application outbox, String name) {
    return new Address(Bytes32.wrap(outbox.bytes(name).orElse(Bytes.EMPTY).toArray()));
  }

  static Bytes name(char prefix, Bytes key) {
    return Bytes.concatenate(Bytes.of(prefix), key);
  }

  static Bytes name(char prefix, RsmId chain) {
    return name(prefix, Bytes.ofUnsignedLong(chain.value()));
  }

  private static Bytes name(char prefix, RsmId chain, Bytes key) {
    return Bytes.concatenate(name(prefix, chain), key);
  }
}
