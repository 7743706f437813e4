package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.TOKEN;

import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import org.web3j.abi.datatypes.Type;

/**
 * The views of an ERC-20 token. Its optional views may return any data, so their decoders never
 * fail.
 */
public record Erc20Reader(BridgeAddress contract) {

  public View<BigInteger> totalSupply() {
    return View.unsigned(contract, TOKEN.totalSupply(), 256);
  }

  public View<BigInteger> balanceOf(BridgeAddress account) {
    return View.unsigned(contract, TOKEN.balanceOf(account.toHex()), 256);
  }

  public View<BigInteger> allowance(BridgeAddress owner, BridgeAddress spender) {
    return View.unsigned(contract, TOKEN.allowance(owner.toHex(), spender.toHex()), 256);
  }

  /** Reads the name, which may have any length and characters; empty if the result is no text. */
  public View<String> name() {
    return new View<>(contract, TOKEN.name(), Erc20Reader::text);
  }

  /**
   * Reads the token's symbol, which may have any length and characters; empty if the result is not
   * text.
   */
  public View<String> symbol() {
    return new View<>(contract, TOKEN.symbol(), Erc20Reader::text);
  }

  /**
   * Reads the name of one of Mallard's own tokens, for which any result but a string is an error.
   */
  public View<String> requiredName() {
    return new View<>(contract, TOKEN.name(), Erc20Reader::string);
  }

  /**
   * Reads the symbol of one of Mallard's own tokens, for which any result but a string is an error.
   */
  public View<String> requiredSymbol() {
    return new View<>(contract, TOKEN.symbol(), Erc20Reader::string);
  }

  /** Reads the decimals; empty unless the result is a number of at most 255. */
  public View<OptionalInt> decimals() {
    return new View<>(contract, TOKEN.decimals(), Erc20Reader::smallNumber);
  }

  /**
   * Reads a view that only some tokens have. The result is empty unless it is exactly one number.
   */
  public View<Optional<BigInteger>> number(String function, Type<?>... arguments) {
    return View.named(contract, function, View::onlyNumber, arguments);
  }

  private static String string(AbiReader result) throws EndpointFaultException {
    return new String(result.dynamicBytes(0), StandardCharsets.UTF_8);
  }

  /** Decodes a {@code string}, or a {@code bytes32} as some old tokens such as MKR return. */
  private static String text(AbiReader result) {
    try {
      return new String(
          result.size() == Hash32.HASH_BYTES ? result.hash(0).toBytes() : result.dynamicBytes(0),
          StandardCharsets.UTF_8);
    } catch (EndpointFaultException neither) {
      return "";
    }
  }

  private static OptionalInt smallNumber(AbiReader result) {
    try {
      return OptionalInt.of((int) result.number(0, Byte.SIZE));
    } catch (EndpointFaultException other) {
      return OptionalInt.empty();
    }
  }
}
