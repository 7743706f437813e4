package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.Box;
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
import java.util.List;
import java.util.Optional;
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
  /** The content of a box after a round. */
  public record At<T>(long round, T value) {}

  /**
   * The global state of the three applications, whose round algod does not name.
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

  public Optional<At<StreamBox>> stream(RsmId destination) throws AlgodException {
    return box(apps.outbox().id(), name('s', destination), StreamBox::decode);
  }

  /** Returns the accumulator that was recorded for a claim or a report. */
  public Optional<At<Hash32>> accumulator(RsmId destination, long count) throws AlgodException {
    return box(
        apps.outbox().id(),
        name('a', destination, Bytes.ofUnsignedLong(count)),
        value -> Hash32.of(value.toArray()));
  }

  /** Returns whether an incoming system entry waits for a retry or a claim. */
  public boolean isKept(Hash32 entryHash) throws AlgodException {
    return algod.box(apps.outbox().id(), name('k', Bytes.wrap(entryHash.toBytes()))).isPresent();
  }

  /**
   * Returns what a remote validator has earned by delivering, and was not yet paid, without its
   * share.
   */
  public long deliveryFees(RsmId chain, BridgeAddress key) throws AlgodException {
    return box(apps.outbox().id(), name('f', chain, Bytes.wrap(key.toBytes())), Bytes::toLong)
        .map(At::value)
        .orElse(0L);
  }

  public Optional<At<SourceBox>> source(RsmId source) throws AlgodException {
    return box(apps.inbox().id(), name('s', source), SourceBox::decode);
  }

  /** Returns a page, or empty if none of its entries is pending. */
  public Optional<At<Page>> page(RsmId source, long number) throws AlgodException {
    return box(
        apps.inbox().id(),
        name('p', source, Bytes.ofUnsignedLong(number)),
        value -> Page.decode(number, value));
  }

  /**
   * Returns the remote validator set that the Inbox trusted in the given state, or empty if it has
   * adopted another one since. The state is needed because the box keeps stale rows after the set.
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

  public Optional<At<Bond>> bond(BridgeAddress key) throws AlgodException {
    return box(apps.registry().id(), name('b', Bytes.wrap(key.toBytes())), Bond::decode);
  }

  /**
   * Returns this chain's validator set of an epoch, or empty if it has not begun or was deleted.
   */
  public Optional<At<StoredTable>> localTable(RsmId chain, Epoch epoch) throws AlgodException {
    // The box begins with the account that paid for it.
    return box(
        apps.registry().id(),
        name('t', Bytes.ofUnsignedLong(epoch.number())),
        value -> StoredTable.decode(chain, value.slice(Math.min(Bytes32.SIZE, value.size()))));
  }

  /** Reads and decodes a box of any application. */
  public <T> Optional<At<T>> box(long application, Bytes name, Function<Bytes, T> decode)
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

  private static Bytes name(char prefix, Bytes key) {
    return Bytes.concatenate(Bytes.of(prefix), key);
  }

  private static Bytes name(char prefix, RsmId chain) {
    return name(prefix, Bytes.ofUnsignedLong(chain.value()));
  }

  private static Bytes name(char prefix, RsmId chain, Bytes key) {
    return Bytes.concatenate(name(prefix, chain), key);
  }
}
