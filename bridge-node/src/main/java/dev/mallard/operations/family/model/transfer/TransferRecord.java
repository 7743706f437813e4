package dev.mallard.operations.family.model.transfer;

import dev.mallard.chain.TransferDelay;
import java.util.Optional;

/**
 * A TokenBridge's record of a transfer that it has sent.
 *
 * @param refund the state of its refund, if it has had one; a paid refund counts as released
 */
public record TransferRecord(TransferAccounts accounts, Optional<TransferDelay> refund) {}
