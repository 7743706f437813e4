package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.BoxScan;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBoxes;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads a deployment's boxes as they were after one round, for an audit. Algod keeps that state for
 * only a few rounds, and a later read causes an {@link AlgodException.Rejected}.
 */
public record RoundReader(BoxScan scan, BridgeApps apps, long round) {

  public Optional<StreamBox> stream(RsmId destination) throws IOException {
    return one(apps.outbox().id(), BridgeReader.name('s', destination), StreamBox::decode);
  }

  public Optional<SourceBox> source(RsmId source) throws IOException {
    return one(apps.inbox().id(), BridgeReader.name('s', source), SourceBox::decode);
  }

  /** Returns the Inbox's records of the pending entries from a source, oldest first. */
  public List<Page> pages(RsmId source) throws IOException {
    return scan.read(
        apps.inbox().id(),
        BridgeReader.name('p', source),
        round,
        (number, box) -> Page.decode(number.toLong(), box));
  }

  public Optional<PeerBox> peer(TokenClient bridge, RsmId chain) throws IOException {
    return one(bridge.id(), BridgeReader.name('p', chain), PeerBox::decode);
  }

  public List<PeerBox> peers(TokenClient bridge) throws IOException {
    return all(bridge.id(), Bytes.of('p'), PeerBox::decode);
  }

  public Optional<TokenBox> token(TokenClient bridge, Origin origin) throws IOException {
    return one(bridge.id(), BridgeReader.name('a', origin.bytes()), TokenBox::decode);
  }

  /**
   * Reads the boxes of all tokens, their balances for each chain, waiting payouts, sent transfers,
   * and the incoming entries that wait for a retry or a refund claim.
   */
  public TokenBoxes tokens(TokenClient bridge) throws IOException {
    return new TokenBoxes(
        byKey(bridge, 'a', TokenBox::decode),
        byKey(bridge, 'r', RouteBox::decode),
        byKey(bridge, 'd', TransferBox::decode),
        all(bridge.id(), Bytes.of('t'), TransferBox::decode),
        scan.read(
            apps.outbox().id(), Bytes.of('k'), round, (hash, _) -> Hash32.of(hash.toArray())));
  }

  private <T> Map<Bytes, T> byKey(TokenClient bridge, char kind, Function<Bytes, T> decode)
      throws IOException {
    Map<Bytes, T> map = new LinkedHashMap<>();
    scan.read(bridge.id(), Bytes.of(kind), round, (key, box) -> Map.entry(key, decode.apply(box)))
        .forEach(box -> map.put(box.getKey(), box.getValue()));
    return map;
  }

  private <T> List<T> all(long application, Bytes prefix, Function<Bytes, T> decode)
      throws IOException {
    return scan.read(application, prefix, round, (_, box) -> decode.apply(box));
  }

  /**
   * Decodes the box with the given name, by a prefix search. All names with the same first byte
   * must have the same length, so that no other box matches.
   */
  private <T> Optional<T> one(long application, Bytes name, Function<Bytes, T> decode)
      throws IOException {
    return all(application, name, decode).stream().findFirst();
  }
}
