package dev.mallard.evm.transfer;

import dev.mallard.evm.client.Later;
import dev.mallard.evm.client.ReadChain;
import dev.mallard.guide.Quote;
import dev.mallard.guide.Quote.Price;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Tries a transfer on paper: the contracts themselves say what it would meet. One use. */
final class TransferQuote {
  private static final int AMOUNT_BYTES = 32;

  /** Of a transaction that calls the bridge there; the Inbox calls it from within one. */
  private static final BigInteger CALL_OVERHEAD_GAS = BigInteger.valueOf(30_000);

  private static final BigInteger MINUTE = BigInteger.valueOf(60);

  private final ReadChain here;
  private final ReadChain there;
  private final QuoteRequest.OfTransfer request;
  private final TokenRoute way;
  private final QuoteWarnings warnings;

  /**
   * What the sender has.
   *
   * @param allowance what the bridge may take of it; empty if it needs no leave
   */
  private record Funds(
      Later<BigInteger> balance, Later<BigInteger> coins, Optional<Later<BigInteger>> allowance) {}

  /**
   * What the tokens find.
   *
   * @param balance of the recipient there
   * @param isContract there, and {@code isContractHere} on the chain that they leave; a delegated
   *     account (EIP-7702) is none, but can be called
   * @param refusal why the bridge would not give them to the recipient
   */
  private record Arrival(
      BridgeAddress recipient,
      Later<BigInteger> balance,
      Later<Boolean> isContract,
      Later<Boolean> isContractHere,
      Later<Optional<String>> refusal) {}

  TransferQuote(QuoteRequest.OfTransfer request, TokenRoute way, ReadChain here, ReadChain there) {
    this.here = here;
    this.there = there;
    this.request = request;
    this.way = way;
    this.warnings = new QuoteWarnings(here, there);
  }

  Quote read() throws IOException {
    if (way.arrives().isEmpty()) {
      warnings.add(
          "unknown-token",
          "Token " + request.token().toHex() + " doesn't go to chain " + there.id() + ".",
          "Choose one of /v1/deployment or `mallard token list`.",
          true);
      return new Quote(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          warnings.found());
    }
    Later<BigInteger> fee =
        Later.ask(
            Transfer.quote(here.contracts(), there.file(), request.callGas(), request.dataBytes()));
    Optional<Funds> funds = request.account().map(this::funds);
    Optional<Arrival> arrival =
        request.recipient().or(request::account).map(who -> arrival(who, way.arrives().get()));
    warnings.found().addAll(way.trust());
    warnOfWaiting();
    Optional<Price> price = price(fee);
    Optional<BigInteger> balance = Optional.empty();
    Optional<BigInteger> allowance = Optional.empty();
    if (funds.isPresent()) {
      balance = Optional.of(funds.get().balance().get());
      warnOfPoverty(balance.get(), funds.get().coins().get(), price);
      if (funds.get().allowance().isPresent()) {
        allowance = Optional.of(funds.get().allowance().get().get());
      }
    }
    Optional<BigInteger> balanceThere = Optional.empty();
    if (arrival.isPresent()) {
      balanceThere = Optional.of(arrival.get().balance().get());
      warnOfArrival(arrival.get());
    }
    return new Quote(price, way.arrives(), balance, allowance, balanceThere, warnings.found());
  }

  private void warnOfWaiting() {
    if (way.isHeldHere()) {
      warnings.pausedHere();
    }
    if (way.isHeldThere()) {
      warnings.pausedThere(request.isCall());
    }
    BigInteger seconds =
        way.limit().map(limit -> limit.secondsFor(request.amount())).orElse(BigInteger.ZERO);
    if (seconds.signum() > 0) {
      warnings.add(
          "limit",
          String.format(
              Locale.ROOT,
              "Chain %s releases only so much of this token at once: the rest of your amount makes it wait there for %s.",
              there.id(),
              minutes(seconds)),
          request.isCall()
              ? "Send less, or without a call: a call can't wait."
              : "Send less, or wait; then any account can release it.",
          request.isCall());
    }
  }

  private static String minutes(BigInteger seconds) {
    BigInteger minutes = seconds.add(MINUTE).subtract(BigInteger.ONE).divide(MINUTE);
    return minutes.equals(BigInteger.ONE) ? "a minute" : minutes + " minutes";
  }

  private Optional<Price> price(Later<BigInteger> fee) throws IOException {
    BigInteger coins = request.isCoin() ? request.amount() : BigInteger.ZERO;
    return warnings.fee(fee).map(wei -> new Price(wei, Transfer.value(wei, coins)));
  }

  /** Only a token that is at home here is taken; others are burnt, which needs no leave. */
  private Funds funds(BridgeAddress account) {
    Later<BigInteger> coins = Later.ask(() -> here.balance(BridgeAddress.ZERO, account));
    if (request.isCoin()) {
      return new Funds(coins, coins, Optional.empty());
    }
    Later<BigInteger> balance = Later.ask(() -> here.balance(request.token(), account));
    return new Funds(
        balance,
        coins,
        way.homeChain().equals(here.id())
            ? Optional.of(
                Later.ask(
                    here.token(request.token())
                        .allowance(account.toHex(), here.file().bridge().toHex())))
            : Optional.empty());
  }

  private void warnOfPoverty(BigInteger balance, BigInteger coins, Optional<Price> price) {
    if (balance.compareTo(request.amount()) < 0
        || price.map(wei -> coins.compareTo(wei.value()) < 0).orElse(false)) {
      warnings.tooPoor();
    }
  }

  private Arrival arrival(BridgeAddress recipient, BridgeAddress token) {
    return new Arrival(
        recipient,
        Later.ask(() -> there.balance(token, recipient)),
        Later.ask(() ->
            request.isCall()
                ? there.chain().hasCode(recipient.toHex())
                : there.chain().isContract(recipient.toHex())),
        Later.ask(() -> here.chain().isContract(recipient.toHex())),
        Later.ask(() ->
            there
                .chain()
                .refusal(
                    there.file().inbox().toHex(),
                    there.file().bridge().toHex(),
                    arrivalCall(recipient),
                    way.arrivalGas().add(CALL_OVERHEAD_GAS))));
  }

  private void warnOfArrival(Arrival arrival) throws IOException {
    BridgeAddress recipient = arrival.recipient();
    boolean isContract = arrival.isContract().get();
    if (request.isCall()) {
      if (!isContract) {
        warnings.noContract(recipient);
      }
      return;
    }
    Optional<String> refusal = arrival.refusal().get();
    if (refusal.isPresent()) {
      warnings.add(
          "recipient-not-allowed",
          QuoteWarnings.sentence(refusal.get()),
          "Name another recipient.",
          true);
    } else if (isContract) {
      warnings.add(
          "recipient-is-a-contract",
          recipient.toHex() + " is a contract, and isn't told that tokens have come.",
          "Make sure that it can pass them on.",
          false);
    } else if (arrival.isContractHere().get()) {
      warnings.add(
          "recipient-is-a-contract",
          String.format(
              Locale.ROOT,
              "%s is a contract on chain %s, but not on chain %s: perhaps nobody can use what it gets there.",
              recipient.toHex(),
              here.id(),
              there.id()),
          "Name an account that is yours on chain " + there.id() + ".",
          false);
    }
  }

  /** The call by which the Inbox would bring it, with nothing in it: TransferPayload.sol. */
  private String arrivalCall(BridgeAddress recipient) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(way.homeChain().longValueExact()),
            Bytes.wrap(way.homeToken().toBytes()),
            Bytes.wrap(new byte[AMOUNT_BYTES]),
            Bytes.wrap(recipient.toBytes()),
            Bytes.wrap(recipient.toBytes()));
    return there
        .contracts()
        .bridge()
        .onMessageDelivered(
            here.id(), BigInteger.ONE, here.file().bridge().toHex(), payload.toArrayUnsafe())
        .encodeFunctionCall();
  }
}
