package dev.mallard.bridge.family.model.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The entry of a transfer that its source has really sent. The addresses are those in its payload.
 *
 * @param hash its entry's hash
 * @param recipient empty if only the source's record of the transfer could be read
 */
public record TransferEntry(
    MessageId id, Hash32 hash, BridgeAddress refundTo, Optional<BridgeAddress> recipient) {
  /** Decodes an entry, if its sender is the given TokenBridge. */
  public static Optional<TransferEntry> in(LoggedEntry logged, BridgeAddress bridge) {
    return TokenTransfer.read(logged.entry().payload())
        .filter(_ -> logged.entry().sender().equals(Bytes.wrap(bridge.toBytes())))
        .map(tokens ->
            new TransferEntry(
                logged.id(), logged.hash(), tokens.refundTo(), Optional.of(tokens.recipient())));
  }
}
