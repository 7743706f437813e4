package dev.mallard.operations.evm.transfer;

import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.transfer.Carrier;
import java.io.IOException;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * A payout that would fail on an EVM chain, because the TokenBridge, route or gas pool that sends
 * it sets too low a gas limit.
 *
 * @param gas the gas limit that the payout gets
 */
public record GasShortage(DeployedChain destination, Carrier carrier, long gas, long needed) {
  /**
   * Returns a transfer's warning.
   *
   * @param isRecipientNamed if not, the payout was to a new account, and others may need less gas
   */
  public Finding warning(boolean isRecipientNamed) throws IOException {
    return QuoteCode.ARRIVAL_GAS.errorIf(
        isRecipientNamed,
        StreamWarning.sentence(cause(isRecipientNamed)),
        StreamWarning.sentence(remedy()));
  }

  /** Returns a clause that gives both amounts of gas. */
  public String cause(boolean isRecipientNamed) {
    return String.format(
        Locale.ROOT,
        "%s would run out of gas on %s: its arrival gas is %,d, and it needs about %,d",
        isRecipientNamed ? "the payout" : "a payout to a new account",
        destination.file().label(),
        gas,
        needed);
  }

  /** Returns a clause that names the command which raises the gas. It takes at most one request. */
  public String remedy() throws IOException {
    if (needed > carrier.kind().gasMax()) {
      return "that much gas cannot be set for " + carrier.name() + alternative();
    }
    long ordinary = MessageGas.needs(destination.chain().stateGas()).arrivalGas(carrier.kind());
    return carrier.remedy(needed <= ordinary ? OptionalLong.empty() : OptionalLong.of(needed));
  }

  private String alternative() {
    return carrier.kind() == Carrier.Kind.TOKEN_BRIDGE
        ? "; `mallard transfer --gas N` adds gas for a token's return to its origin, or for a call"
        : "";
  }
}
