package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * The header of a block on a QBFT chain.
 *
 * @param proposer the validator that the header names as its proposer
 * @param validators the validators that it lists; empty if the chain keeps them in a contract
 * @param encoded the RLP encoding whose keccak256 hash is the block hash
 */
public record QbftHeader(
    long number, BridgeAddress proposer, Set<BridgeAddress> validators, Bytes encoded) {
  public QbftHeader {
    validators = Set.copyOf(validators);
  }
}
