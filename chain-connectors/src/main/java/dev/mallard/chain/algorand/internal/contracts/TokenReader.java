package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.BoxNames;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Reads a TokenBridge's state at algod's last round. Two reads can see different rounds. */
public record TokenReader(BridgeReader deployment, TokenClient client) {
  private static final int NAMES_MAX = 100_000;

  /** Finds the TokenBridge that a complete deployment's Outbox names. */
  public static TokenReader of(BridgeReader deployment) throws AlgodException {
    return new TokenReader(
        deployment, new TokenClient(deployment.apps().tokenBridge(deployment.algod())));
  }

  /** Returns whether an account belongs to one of the bridge's applications. */
  public boolean isBridgeAccount(Address account) {
    BridgeApps apps = deployment.apps();
    return Stream.of(apps.outbox().id(), apps.inbox().id(), apps.registry().id(), client.id())
        .map(Address::ofApplication)
        .anyMatch(account::equals);
  }

  public Optional<PeerBox> peer(RsmId chain) throws AlgodException {
    return box('p', Bytes.ofUnsignedLong(chain.value()), PeerBox::decode);
  }

  /** Returns all registered tokens, original and wrapped. */
  public List<Origin> origins() throws AlgodException {
    return keys('a', Bytes.EMPTY, Origin.BYTES).stream()
        .filter(key -> key.getLong(0) > 0)
        .map(Origin::decode)
        .toList();
  }

  /** Returns the token that an asset wraps, or empty if this TokenBridge did not create it. */
  public Optional<Origin> wrappedBy(long asset) throws AlgodException {
    return deployment
        .asset(asset)
        .filter(found -> found.creator().equals(client.address()))
        .map(Asset::metadataHash)
        .filter(hash -> hash.size() >= Origin.BYTES && hash.getLong(0) > 0)
        .map(Origin::decode);
  }

  /** Returns the token that an asset wraps, or else the asset as a token of its own chain. */
  public Origin originOf(RsmId chain, long asset) throws AlgodException {
    return wrappedBy(asset).orElse(Origin.ofAsset(chain, asset));
  }

  public Optional<TokenBox> token(Origin origin) throws AlgodException {
    return box('a', origin.bytes(), TokenBox::decode);
  }

  /**
   * Returns a token's available amount and rate limit for one other chain, or empty if the token is
   * not registered for that chain.
   */
  public Optional<RouteBox> route(Origin origin, RsmId chain) throws AlgodException {
    return box(
        'r',
        Bytes.concatenate(origin.bytes(), Bytes.ofUnsignedLong(chain.value())),
        RouteBox::decode);
  }

  /**
   * Returns the record of a sent transfer by its name, the ticket. Returns empty if the transfer is
   * unknown, or if its refund waits as a {@link #payout}.
   */
  public Optional<TransferBox> transfer(BridgeAddress ticket) throws AlgodException {
    return box('t', Bytes.wrap(ticket.toBytes()), TransferBox::decode);
  }

  /**
   * Returns the tickets (record names) of the sent transfers that begin with a prefix, except for
   * transfers whose refund waits.
   */
  public List<BridgeAddress> tickets(Bytes prefix) throws AlgodException {
    return recordNames('t', prefix);
  }

  public Optional<TransferBox> payout(BridgeAddress name) throws AlgodException {
    return box('d', Bytes.wrap(name.toBytes()), TransferBox::decode);
  }

  /** Returns the names of all waiting payouts. */
  public List<BridgeAddress> payouts() throws AlgodException {
    return recordNames('d', Bytes.EMPTY);
  }

  private List<BridgeAddress> recordNames(char kind, Bytes prefix) throws AlgodException {
    return keys(kind, prefix, BridgeAddress.ADDRESS_BYTES).stream()
        .map(key -> BridgeAddress.of(key.toArray()))
        .toList();
  }

  /**
   * Lists the boxes whose names begin with the byte {@code kind} and the prefix, and returns their
   * names without that first byte.
   */
  private List<Bytes> keys(char kind, Bytes prefix, int size) throws AlgodException {
    List<Bytes> names =
        deployment
            .allNames(client.id(), BridgeReader.name(kind, prefix), BoxNames.LIMIT_MAX, NAMES_MAX)
            .orElseThrow(() ->
                new AlgodException.Rejected(
                    "the TokenBridge has more than " + NAMES_MAX + " records to list"));
    return BridgeReader.keysIn(names, 1, size);
  }

  private <T> Optional<T> box(char kind, Bytes key, Function<Bytes, T> decode)
      throws AlgodException {
    return deployment
        .box(client.id(), BridgeReader.name(kind, key), decode)
        .map(BridgeReader.At::value);
  }
}
