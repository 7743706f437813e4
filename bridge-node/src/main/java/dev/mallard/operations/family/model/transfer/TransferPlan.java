package dev.mallard.operations.family.model.transfer;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.TransferRequest;
import java.math.BigInteger;
import java.util.List;

/**
 * A transfer that is prepared, but not signed.
 *
 * @param description the transfer in the imperative
 * @param value the native tokens to send: the fee with a margin, and any that are transferred
 * @param calls the calls that make the transfer, of which the last sends it; empty unless the
 *     family lists calls
 */
public record TransferPlan(
    TransferRequest request, String description, BigInteger value, List<ContractCall> calls) {
  public TransferPlan {
    calls = List.copyOf(calls);
  }

  /**
   * Returns the text by which a repeated payment is recognized. It is the same for equal transfers
   * of one account, however the user has named their chains and tokens.
   */
  public String identity() {
    return String.join(
            " ",
            request.amount().toString(),
            request.token().toHex(),
            Long.toString(request.to().value()),
            request.recipient().orElseThrow().bytes().toHexString())
        + request.route().map(route -> " " + route.toHex()).orElse("");
  }

  /** Returns the description of a transfer, given its formatted amount. */
  public static String describe(
      TransferRequest request, String amount, ChainDescriptor destination) {
    return "send "
        + amount
        + " to "
        + request.recipient().orElseThrow().plain()
        + " on "
        + destination.label()
        + request.route().map(route -> " over the route " + route.toHex()).orElse("");
  }
}
