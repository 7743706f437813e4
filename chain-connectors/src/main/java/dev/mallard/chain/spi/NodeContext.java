package dev.mallard.chain.spi;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The identity and settings that a node passes to its chain's provider.
 *
 * @param key the address of the bridge key
 * @param endpoint the address at which peers reach this node, if configured
 * @param poll the interval between polls of the chain
 * @param headAgeMax the age of the newest block beyond which the node is unhealthy
 * @param gasMax the highest gas limit of a delivery of several bundles
 * @param isSigned whether the node's streams use signatures; an operator who owns all connected
 *     clusters can turn them off
 */
public record NodeContext(
    RsmId chain,
    BridgeAddress key,
    Signer signer,
    Path dataFolder,
    Optional<Endpoint> endpoint,
    Duration poll,
    Duration headAgeMax,
    long gasMax,
    boolean isSigned) {
  /** Signs transactions with the bridge key. */
  public interface Signer {
    /**
     * Signs the keccak256 hash of the given bytes, and returns a 64-byte compact signature
     * (EIP-2098).
     */
    Bytes sign(byte[] text) throws ChainUnavailableException;
  }
}
