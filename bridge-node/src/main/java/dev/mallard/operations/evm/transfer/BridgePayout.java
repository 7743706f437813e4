package dev.mallard.operations.evm.transfer;

import static dev.mallard.operations.evm.transfer.ArrivalSimulation.NEW_ACCOUNT;

import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.LacksGas;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Refused;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Succeeds;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Simulates a transfer's payout by an EVM chain's TokenBridge, and finds the cause of a failure.
 *
 * @param token the token that the recipient gets
 * @param waits whether a pause or the rate limit would delay the payout
 * @param isCalled whether the TokenBridge calls the recipient; gas alone does not decide that
 */
record BridgePayout(
    DeployedChain destination,
    BridgeAddress token,
    TransferRequest request,
    Outbound sent,
    boolean waits,
    boolean isCalled) {
  private static final int AMOUNT_BITS = 256;
  private static final String RECIPIENT_NOT_ALLOWED = "RecipientNotAllowed";

  /** Returns the obstacles to the payout. */
  List<Finding> check() throws IOException {
    // An EVM source itself refuses the token's contract as the recipient. Other sources do not know
    // the token's address on this chain, so the check is made here.
    if (!isFromEvm() && recipient().equals(token)) {
      return List.of(
          EvmRecipient.notAllowed(
              "the recipient is the token's own contract, where tokens would be lost"));
    }
    // A client can ask for the fee with an amount of zero. No source sends that, so at least one
    // unit is simulated.
    BigInteger amount = sent.originUnits().max(BigInteger.ONE);
    if (!isFromEvm() && isOrigin()) {
      if (escrow().compareTo(sent.originUnits()) < 0) {
        return List.of(stream().aboveEscrow());
      }
      if (holdsLessThan(sent.originUnits())) {
        return List.of(stream().escrowCannotPay());
      }
    }
    if (amount.bitLength() > AMOUNT_BITS) {
      return List.of(); // The source refuses it.
    }
    Bytes call = call();
    ArrivalSimulation.Result result = run(amount, call);
    if (result instanceof Refused refused && isCalled && !call.isEmpty()) {
      if (waits && refused.error().equals("CallCannotWait")) {
        return List.of(); // The pause and the limit have their own warnings.
      }
      Optional<Refused> plain = refusal(amount, recipient());
      // The transfer was refused, so it was simulated again without its call of the recipient. If
      // that succeeds, the call is what fails. The call is also at fault if the second simulation
      // is refused only for its recipient, because a token's own contract may receive a transfer
      // with a call, but not a transfer without.
      if (plain.isEmpty() || plain.get().error().equals(RECIPIENT_NOT_ALLOWED)) {
        return List.of(
            plain.equals(Optional.of(refused))
                ? EvmRecipient.notAllowed(refused.reason())
                : callFails(refused));
      }
      result = plain.get();
    }
    return result instanceof Refused refused && refused.error().equals("EscrowExceeded")
        ? aboveEscrow()
        : explain(result, amount);
  }

  /**
   * Returns the findings for a transfer that exceeds the escrow. Between EVM chains, a recovery can
   * restore the escrow before the transfer arrives, so this is only a warning. The payout is
   * checked for other obstacles with the amount that the escrow has now.
   */
  private List<Finding> aboveEscrow() throws IOException {
    BigInteger escrow = escrow();
    List<Finding> others = explain(run(escrow, Bytes.EMPTY), escrow);
    boolean isOwned =
        sent.cost().get().balance().filter(held -> held.compareTo(request.amount()) < 0).isEmpty();
    if (!isOwned || escrow.compareTo(sent.originUnits()) >= 0) {
      return others;
    }
    Finding unlessRestored =
        QuoteCode.ESCROW_SHORT.warning(
            stream().aboveEscrow().detail(),
            "Unless a recovery restores the escrow first, the transfer is refunded without its"
                + " fee; `mallard audit` shows the escrow.");
    return Stream.concat(others.stream(), Stream.of(unlessRestored)).toList();
  }

  private List<Finding> explain(ArrivalSimulation.Result result, BigInteger amount)
      throws IOException {
    return switch (result) {
      case Succeeds _ -> refusalAfterWait().stream().toList();
      case LacksGas(long needed) ->
          List.of(request.isCall() ? callLacksGas(needed) : arrivalLacksGas(needed));
      case Refused refused -> cause(refused, amount).stream().toList();
    };
  }

  /**
   * Checks whether the token would refuse a delayed payout at its release. Simulating a delayed
   * payout runs none of the token's code, so this simulates one unit, which is usually paid at
   * once.
   */
  private Optional<Finding> refusalAfterWait() throws IOException {
    if (!waits || !isOrigin() || token.equals(BridgeAddress.ZERO) || isCalled) {
      return Optional.empty();
    }
    Optional<Refused> refused =
        refusal(BigInteger.ONE, recipient()).filter(why -> why.error().equals("PaymentFailed"));
    return refused.isEmpty() ? Optional.empty() : cause(refused.get(), BigInteger.ONE);
  }

  private Optional<Finding> cause(Refused refused, BigInteger amount) throws IOException {
    if (refused.error().equals(RECIPIENT_NOT_ALLOWED)) {
      return isCalled
          ? Optional.empty() // The simulation lacked the call.
          : Optional.of(EvmRecipient.notAllowed(refused.reason()));
    }
    if (refused.error().equals("NotFromPeer")) {
      return Optional.of(stream().notConnected());
    }
    if (isOrigin() && holdsLessThan(amount)) {
      return Optional.of(stream().escrowCannotPay());
    }
    if (request.recipient().isEmpty()) {
      return Optional.empty(); // The token may pay only the accounts on a list.
    }
    return Optional.of(
        refusal(amount, NEW_ACCOUNT).isEmpty()
            ? EvmRecipient.notAllowed(refused.reason())
            : QuoteCode.TOKEN_REFUSES.error(
                ("The token on " + destination.file().label())
                    + (" does not let the TokenBridge pay this amount: " + refused.reason() + "."),
                "Ask the token's issuer."));
  }

  private Finding arrivalLacksGas(long needed) throws IOException {
    Carrier bridge = new Carrier(Carrier.Kind.TOKEN_BRIDGE, request.stream(), sent.bridge());
    return new GasShortage(destination, bridge, sent.arrivalGas().longValueExact(), needed)
        .warning(request.recipient().isPresent());
  }

  private Finding callFails(Refused refused) {
    return QuoteCode.CALL_FAILS.error(
        "The call would fail on " + destination.file().label() + ": " + refused.reason() + ".",
        "Correct the recipient or the data, or send without a call.");
  }

  private Finding callLacksGas(long needed) {
    long callGas = needed - sent.arrivalGas().longValueExact();
    return QuoteCode.CALL_GAS.error(
        String.format(
            Locale.ROOT,
            "The %s would run out of gas on %s: it has %,d, and needs %s %,d.",
            isCalled ? "call" : "payout",
            destination.file().label(),
            request.callGas(),
            isCalled && call().isEmpty() ? "more than" : "about",
            callGas),
        "Give it more gas, as with `mallard transfer --gas " + callGas + "`.");
  }

  private ArrivalSimulation.Result run(BigInteger amount, Bytes call) throws IOException {
    return simulation()
        .run(
            Bytes.concatenate(sent.payload(amount, recipient()), call),
            sent.arrivalGas().longValueExact() + request.callGas(),
            Carrier.Kind.TOKEN_BRIDGE.gasMax());
  }

  private Optional<Refused> refusal(BigInteger amount, BridgeAddress recipient) throws IOException {
    return simulation().refusal(sent.payload(amount, recipient));
  }

  private ArrivalSimulation simulation() {
    return new ArrivalSimulation(
        destination,
        request.from(),
        sent.bridge(),
        destination.file().bridge(),
        /* readsRemoteSet= */ false);
  }

  /**
   * Returns the last part of the payload, the sender and the data, which makes the transfer call
   * its recipient. It is empty if the request lacks any part of the call, because a recipient may
   * refuse made-up values.
   */
  private Bytes call() {
    return request.isCall()
            && request.isDataKnown()
            && request.sender().isPresent()
            && request.recipient().isPresent()
        ? Bytes.concatenate(Bytes.wrap(request.sender().get().address().toBytes()), request.data())
        : Bytes.EMPTY;
  }

  private BridgeAddress recipient() {
    return request.recipient().map(AccountAddress::address).orElse(NEW_ACCOUNT);
  }

  private BigInteger escrow() throws IOException {
    return destination.read(
        destination.bridgeReader().escrowed(token, BigInteger.valueOf(request.from().value())));
  }

  private boolean holdsLessThan(BigInteger amount) throws IOException {
    return destination.balance(token, destination.file().bridge()).compareTo(amount) < 0;
  }

  private boolean isFromEvm() {
    return sent.family().equals(destination.file().family());
  }

  private boolean isOrigin() {
    return sent.origin().chain().equals(destination.id());
  }

  private StreamWarning stream() {
    return new StreamWarning(request.stream());
  }
}
