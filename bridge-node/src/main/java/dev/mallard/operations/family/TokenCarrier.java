package dev.mallard.operations.family;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import java.io.IOException;
import java.util.Optional;

/** Quotes and prepares the transfers of one chain's TokenBridge, or of a token route's contract. */
public interface TokenCarrier {
  /**
   * Prices a transfer from this chain, and checks its sender. Returns empty if the token cannot be
   * sent to that chain. For third parties, terms that depend on no account or amount may be a few
   * seconds old.
   *
   * @param accountBytes the length of an account's address on the destination
   */
  Optional<Outbound> quoteSending(TransferRequest request, int accountBytes) throws IOException;

  /**
   * Checks that this chain can pay a transfer, and that its recipient, if known, can receive it.
   * Returns empty if the token is not registered for its source. It may cache like {@link
   * #quoteSending}.
   */
  Optional<Inbound> quoteArrival(TransferRequest request, Outbound sent) throws IOException;

  /**
   * Prepares a transfer from this chain, without a key. The amount must have no remainder that the
   * destination's decimals cannot represent.
   */
  TransferPlan planTransfer(TransferRequest request, ChainDescriptor destination, Quote.Price price)
      throws IOException;
}
