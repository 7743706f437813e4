package dev.mallard.chain.cometbft;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The ABCI application's state after one block. Each value is fetched on demand, with a Merkle
 * proof that is verified against {@code appHash}.
 */
record ProvenState(CometNodes nodes, Bytes appHash) {
  /** Returns the key's proven value, or empty if the key is proven to be absent. */
  Optional<JsonNode> find(String key) throws ChainUnavailableException {
    return nodes
        .any(rpc -> rpc.proof(appHash, key).verify(appHash, key))
        .map(value -> JsonMapper.shared().readTree(value.toArrayUnsafe()));
  }

  JsonNode get(String key) throws ChainUnavailableException {
    return find(key)
        .orElseThrow(() -> new ChainUnavailableException("the chain's state has no key " + key));
  }

  /**
   * Returns the state of the two streams between this chain and another, or empty if the chains are
   * not connected.
   */
  Optional<JsonNode> findLink(RsmId other) throws ChainUnavailableException {
    return find("link/" + other.value());
  }

  JsonNode link(RsmId other) throws ChainUnavailableException {
    return findLink(other)
        .orElseThrow(() ->
            new ChainUnavailableException(
                "chain " + other + " is not connected: this chain's validators must vote for it"));
  }

  /**
   * Returns the update entry that announced the given epoch's validator set, for this chain or a
   * connected chain.
   */
  OutboxEntry tableUpdate(RsmId chain, Epoch epoch) throws ChainUnavailableException {
    Bytes payload =
        Bytes.fromHexString(get("table/" + chain.value() + "/" + epoch.number()).stringValue());
    return new OutboxEntry(
        1, Bytes.EMPTY, Bytes.EMPTY, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
  }

  StakeTable table(RsmId chain, Epoch epoch) throws ChainUnavailableException {
    return TableUpdate.read(chain, tableUpdate(chain, epoch))
        .orElseThrow(() ->
            new ChainUnavailableException(
                "validator set " + epoch + " of chain " + chain + " is invalid"));
  }
}
