package dev.mallard.node.api.route;

import dev.mallard.chain.spi.Notation;
import dev.mallard.config.input.Eip55;
import dev.mallard.node.api.http.Parameters;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * Parses the query of {@code /v1/quote} into a request for a message or a token transfer. Errors
 * are recorded in the given {@code Parameters}.
 */
final class QuoteParameters {
  private static final List<String> MESSAGE_PARAMETERS = List.of("gas", "flags", "payloadBytes");
  private static final List<String> TRANSFER_PARAMETERS =
      List.of("token", "amount", "callGas", "data", "dataBytes", "route");

  /** The names of all query parameters of {@code /v1/quote}. */
  static final Set<String> NAMES =
      Set.of(
          "from",
          "to",
          "account",
          "recipient",
          "gas",
          "flags",
          "payloadBytes",
          "token",
          "amount",
          "callGas",
          "data",
          "dataBytes",
          "route");

  /** The names of the query parameters of {@code /v1/gas}. */
  static final Set<String> PURCHASE_NAMES = Set.of("from", "to", "amount", "recipient");

  private static final int AMOUNT_BITS = 256;

  /**
   * The lowest gas limit that the Outbox accepts. This constant, {@link #GAS_MAX}, {@link
   * #PAYLOAD_BYTES_MAX} and {@link #FLAGS_MAX} must match Outbox.sol and IOutbox.sol.
   */
  private static final int GAS_MIN = 10_000;

  private static final int GAS_MAX = 2_000_000;

  /**
   * The most gas that a token transfer may request for calling its recipient contract. It must
   * match {@code CALL_GAS_MAX} in TokenBridge.sol.
   */
  private static final int CALL_GAS_MAX = 1_850_000;

  private static final int PAYLOAD_BYTES_MAX = 8_192;
  private static final int FLAGS_MAX = 16;

  private final Parameters parameters;
  private final List<RsmId> chains;
  private final BridgeTraits traits;

  /**
   * Creates a parser for one request.
   *
   * @param chains the chains that {@code from} and {@code to} may name
   */
  QuoteParameters(Parameters parameters, List<RsmId> chains, BridgeTraits traits) {
    this.parameters = parameters;
    this.chains = chains;
    this.traits = traits;
  }

  /** Returns the quote request, or empty if any parameter is invalid. */
  Optional<QuoteRequest> read() {
    Optional<RsmId> from = chain("from");
    Optional<RsmId> to = destination(from);
    Optional<AccountAddress> sender = party("account", from);
    Optional<BridgeAddress> account = sender.map(AccountAddress::address);
    Optional<AccountAddress> receiver = party("recipient", to);
    Optional<BridgeAddress> recipient = receiver.map(AccountAddress::address);
    boolean isMessage = parameters.has("gas");
    refuse(isMessage ? TRANSFER_PARAMETERS : MESSAGE_PARAMETERS);
    Optional<BridgeAddress> token = Optional.empty();
    Optional<BigInteger> amount = Optional.empty();
    if (!isMessage) {
      token = token(from.map(traits::of).orElse(ChainTraits.DEFAULT).notation());
      amount =
          parameters.required(
              "amount",
              "pass an integer amount in the token's smallest unit",
              QuoteParameters::amount);
    }
    long gas = isMessage ? number("gas", GAS_MIN, GAS_MAX) : number("callGas", 0, CALL_GAS_MAX);
    long bytes = number(isMessage ? "payloadBytes" : "dataBytes", 0, PAYLOAD_BYTES_MAX);
    Optional<Bytes> data = isMessage ? Optional.empty() : data();
    long flags = number("flags", 0, FLAGS_MAX);
    Optional<BridgeAddress> route =
        isMessage
            ? Optional.empty()
            : parameters.optional(
                "route",
                "pass a token route's address on the source chain, from /v1/deployment",
                Eip55::read);
    if (!parameters.errors().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        isMessage
            ? new QuoteRequest.OfMessage(
                from.orElseThrow(),
                to.orElseThrow(),
                gas,
                flags,
                bytes,
                account,
                recipient,
                // Pass the sender's text only if it is not hex, as on Algorand. A hex address adds
                // nothing to the 20-byte account above.
                sender.map(AccountAddress::text).filter(text -> !text.startsWith("0x")))
            : new TransferRequest(
                from.orElseThrow(),
                to.orElseThrow(),
                token.orElseThrow(),
                amount.orElseThrow(),
                sender,
                receiver,
                0,
                gas,
                data.orElseGet(() -> Bytes.wrap(new byte[(int) bytes])),
                route,
                data.isPresent() || bytes == 0));
  }

  /** Returns the request of {@code /v1/gas}, or empty if any parameter is invalid. */
  Optional<QuoteRequest> readPurchase() {
    Optional<RsmId> from = chain("from");
    Optional<RsmId> to = destination(from);
    Optional<BigInteger> amount =
        parameters.required(
            "amount",
            "pass a positive integer amount in the destination's wei",
            text -> amount(text).filter(wei -> wei.signum() > 0));
    Optional<BridgeAddress> recipient = party("recipient", to).map(AccountAddress::address);
    return parameters.errors().isEmpty()
        ? Optional.of(
            new QuoteRequest.OfPurchase(
                from.orElseThrow(), to.orElseThrow(), amount.orElseThrow(), recipient))
        : Optional.empty();
  }

  private Optional<Bytes> data() {
    if (parameters.has("data") && parameters.has("dataBytes")) {
      parameters.addError("dataBytes", "omit it: data gives the length");
    }
    return parameters.optional(
        "data",
        "pass 0x and an even number of hex digits",
        text ->
            text.matches("0x\\p{XDigit}*") && text.length() % 2 == 0
                ? Optional.of(Bytes.fromHexString(text))
                : Optional.empty());
  }

  private Optional<RsmId> destination(Optional<RsmId> from) {
    Optional<RsmId> to = chain("to");
    if (from.isPresent() && from.equals(to)) {
      parameters.addError("to", "pass a chain that differs from the source chain");
    }
    return to;
  }

  private void refuse(List<String> names) {
    names.stream()
        .filter(parameters::has)
        .forEach(name ->
            parameters.addError(
                name,
                "omit it: messages take "
                    + String.join(", ", MESSAGE_PARAMETERS)
                    + "; transfers take "
                    + String.join(", ", TRANSFER_PARAMETERS)));
  }

  private Optional<RsmId> chain(String name) {
    String remedy =
        "pass a chain id: "
            + chains.stream().map(RsmId::toString).collect(Collectors.joining(" or "));
    return parameters.required(
        name, remedy, text -> chains.stream().filter(id -> id.toString().equals(text)).findAny());
  }

  private Optional<AccountAddress> party(String name, Optional<RsmId> chain) {
    BridgeTraits allowed =
        chain.map(id -> new BridgeTraits(Map.of(id, traits.of(id)))).orElse(traits);
    return parameters.optional(
        name,
        allowed.remedy(
            "pass an address: 0x and 40 hex digits, not all zero, with a correct checksum"),
        text ->
            Eip55.read(text)
                .map(AccountAddress::of)
                .or(() -> allowed.parseAddress(text).map(address -> inNotation(text, address))));
  }

  /**
   * Parses the {@code token} parameter. On a chain that identifies contracts by number, such as
   * Algorand, it is an asset id, or 0 for the native token. Otherwise it is an address.
   */
  private Optional<BridgeAddress> token(Notation notation) {
    boolean hasIds = notation.contractForm().isPresent();
    return parameters.required(
        "token",
        hasIds
            ? "pass the asset's id, or 0 for the native token"
            : "pass the token's address, or the zero address for the native token",
        text ->
            hasIds && text.equals("0")
                ? Optional.of(BridgeAddress.ZERO)
                : notation.parseContract(text).or(() -> Optional.of(Eip55.parseOrZero(text))));
  }

  private static Optional<BigInteger> amount(String text) {
    return text.matches("[0-9]{1,78}")
        ? Optional.of(new BigInteger(text)).filter(units -> units.bitLength() <= AMOUNT_BITS)
        : Optional.empty();
  }

  /**
   * Parses an optional integer parameter within the given bounds. Returns 0 if it is absent or
   * invalid.
   */
  private long number(String name, int min, int max) {
    return parameters
        .optional(
            name,
            "pass an integer from " + min + " to " + max,
            text ->
                text.matches("[0-9]{1,9}")
                    ? Optional.of(Long.valueOf(text))
                        .filter(number -> number >= min && number <= max)
                    : Optional.empty())
        .orElse(0L);
  }

  /**
   * Converts an address that is written in a chain's own notation instead of hex. An address that
   * cannot hold tokens is accepted, because the quote itself warns of that.
   */
  private static AccountAddress inNotation(String text, BridgeAddress address) {
    Family family =
        Families.all().stream()
            .filter(each -> each.traits().notation().parseAddress(text).isPresent())
            .findFirst()
            .orElseThrow();
    if (family.traits().notation().parseContract(text).isPresent()) {
      return new AccountAddress(
          family.traits().name(), text, address, Bytes.wrap(address.toBytes()));
    }
    try {
      return family.parseAccount(text);
    } catch (IllegalArgumentException zero) {
      // The text is well formed, so parsing can have failed only because it is the zero address.
      // Commands refuse that address, but quotes accept it.
      return new AccountAddress(
          family.traits().name(),
          text,
          address,
          Bytes.wrap(new byte[family.traits().accountBytes()]));
    }
  }
}
