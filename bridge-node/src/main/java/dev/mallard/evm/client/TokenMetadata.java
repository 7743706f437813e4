package dev.mallard.evm.client;

import dev.mallard.config.Amounts;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * A token's name, symbol and decimals. ERC-20 makes all three optional; a wrapped token has all
 * three, permanently.
 *
 * @param name empty if unknown
 * @param symbol empty if unknown
 */
public record TokenMetadata(String name, String symbol, OptionalInt decimals) {
  /** The most that {@code decimals()} can return. */
  public static final int DECIMALS_MAX = 255;

  /** {@code TokenBridge.NAME_BYTES_MAX}. */
  private static final int TEXT_BYTES_MAX = 64;

  private static final int LETTERS_MAX = 64;

  /** Control and format characters, and ends of lines. */
  private static final Pattern UNSEEN = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  private static final int WORD = 32;

  /**
   * What a token reports; for address zero, what is known of the chain's native token.
   *
   * @throws IOException if the chain does not answer
   */
  public static TokenMetadata read(DeployedChain on, BridgeAddress address) throws IOException {
    if (address.equals(BridgeAddress.ZERO)) {
      return NativeToken.declared(on.file());
    }
    BridgedToken token = on.token(address);
    return new TokenMetadata(
        text(ask(on.chain(), address, token.name())),
        text(ask(on.chain(), address, token.symbol())),
        number(ask(on.chain(), address, token.decimals()), 0, DECIMALS_MAX));
  }

  /** What a view returns, undecoded; empty if it reverts. */
  public static Bytes ask(ChainClient chain, BridgeAddress token, RemoteFunctionCall<?> view)
      throws IOException {
    try {
      return Bytes.fromHexString(chain.call(token.toHex(), view.encodeFunctionCall()));
    } catch (RefusedException notImplemented) {
      return Bytes.EMPTY;
    } catch (IllegalArgumentException notHex) {
      throw new IOException("the RPC of chain " + chain.chainId() + " answered no hex", notHex);
    }
  }

  /** Decodes a {@code string}, or a {@code bytes32} as MKR returns it; empty if it is neither. */
  static String text(Bytes answer) {
    Bytes content = answer;
    if (answer.size() != WORD) {
      OptionalInt offset = number(answer, 0, answer.size());
      if (offset.isEmpty()) {
        return "";
      }
      int start = offset.getAsInt() + WORD;
      OptionalInt length = number(answer, offset.getAsInt(), answer.size() - start);
      if (length.orElse(0) == 0) {
        return "";
      }
      content = answer.slice(start, length.getAsInt());
    }
    return fit(new String(content.toArray(), StandardCharsets.UTF_8));
  }

  /** The word at a position; empty if there is none, or it is above {@code max}. */
  private static OptionalInt number(Bytes answer, int at, int max) {
    if (answer.size() - at < WORD) {
      return OptionalInt.empty();
    }
    BigInteger word = answer.slice(at, WORD).toUnsignedBigInteger();
    return word.compareTo(BigInteger.valueOf(max)) <= 0
        ? OptionalInt.of(word.intValue())
        : OptionalInt.empty();
  }

  /** The visible characters of a text, as many as a wrapped token can have. */
  static String fit(String text) {
    String fitted = legible(text).strip();
    while (fitted.getBytes(StandardCharsets.UTF_8).length > TEXT_BYTES_MAX) {
      fitted = fitted.substring(0, fitted.offsetByCodePoints(fitted.length(), -1));
    }
    return fitted.strip();
  }

  /** These values, and the other's where one is unknown. */
  public TokenMetadata or(TokenMetadata other) {
    return new TokenMetadata(
        name.isEmpty() ? other.name : name,
        symbol.isEmpty() ? other.symbol : symbol,
        decimals.isEmpty() ? other.decimals : decimals);
  }

  /** Those of "name", "symbol" and "decimals" that are unknown. */
  public List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (name.isEmpty()) {
      missing.add("name");
    }
    if (symbol.isEmpty()) {
      missing.add("symbol");
    }
    if (decimals.isEmpty()) {
      missing.add("decimals");
    }
    return missing;
  }

  /**
   * The first value that both know and that differs, as in "18 decimals, but X has 6".
   *
   * @param owner how the text names the token that these values are of
   */
  public Optional<String> mismatch(TokenMetadata given, String owner) {
    String but = ", but " + owner + " has ";
    if (decimals.isPresent() && given.decimals.isPresent() && !decimals.equals(given.decimals)) {
      return Optional.of(given.decimals.getAsInt() + " decimals" + but + decimals.getAsInt());
    }
    if (differ(symbol, given.symbol)) {
      return Optional.of("the symbol " + quoted(given.symbol) + but + quoted(symbol));
    }
    return differ(name, given.name)
        ? Optional.of("the name " + quoted(given.name) + but + quoted(name))
        : Optional.empty();
  }

  private static boolean differ(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  /** Whether name and symbol can be registered as they are. */
  public boolean isLegible() {
    return fit(name).equals(name) && fit(symbol).equals(symbol);
  }

  /** All three, for a plan. */
  public String describe() {
    return "name "
        + quoted(name)
        + ", symbol "
        + quoted(symbol)
        + ", "
        + (decimals.isPresent() ? Integer.toString(decimals.getAsInt()) : "no")
        + " decimals";
  }

  private static String quoted(String text) {
    return '"' + legible(text) + '"';
  }

  /** An amount in the smallest unit as people read it, without rounding: "1.5 USDT". */
  public String format(BigInteger units) {
    if (decimals.isEmpty()) {
      return units + " smallest units" + (symbol.isEmpty() ? "" : " of " + symbol);
    }
    return Amounts.format(units, decimals.getAsInt())
        + " "
        + (symbol.isEmpty() ? "tokens" : symbol);
  }

  /** Whoever made the token chose it: short, and without marks that turn or hide what is near. */
  public static String legible(String name) {
    StringBuilder letters = new StringBuilder();
    UNSEEN
        .matcher(name)
        .replaceAll("")
        .codePoints()
        .limit(LETTERS_MAX)
        .forEach(letters::appendCodePoint);
    return letters.toString();
  }
}
