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
 * What a node gives to its chain's provider.
 *
 * @param key the address of the bridge key
 * @param endpoint where peers reach this node, if configured
 * @param gasMax of one delivery
 * @param isSigned false where clusters of one owner do without signatures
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
    /** Signs the keccak256 of a text: 64 bytes (EIP-2098). */
    Bytes sign(byte[] text) throws ChainUnavailableException;
  }
}
