package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.contracts.BridgedToken;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;

/** Reads the optional metadata of ERC-20 tokens, which may return any data. */
public final class Erc20Metadata {
  private static final int WORD = 32;

  private Erc20Metadata() {}

  /** Formats an amount with its symbol and, unless it is the native token, its token's address. */
  public static String describe(DeployedChain deployment, BridgeAddress token, BigInteger units) {
    return token.equals(BridgeAddress.ZERO)
        ? deployment.currency().exact(units)
        : readOrUnknown(deployment, token).format(units, "token " + token.toHex());
  }

  /** Like {@link #read}, for display only: a faulty token must not block a payout or a recovery. */
  public static TokenMetadata readOrUnknown(DeployedChain deployment, BridgeAddress address) {
    try {
      return read(deployment, address);
    } catch (IOException unreadable) {
      return TokenMetadata.UNKNOWN;
    }
  }

  /**
   * Reads the metadata that a token reports. For address zero, returns what is known about the
   * chain's native token.
   *
   * @throws IOException if the RPC request fails
   */
  public static TokenMetadata read(DeployedChain deployment, BridgeAddress address)
      throws IOException {
    if (address.equals(BridgeAddress.ZERO)) {
      return NativeToken.declared(deployment.file());
    }
    BridgedToken token = deployment.token(address);
    return new TokenMetadata(
        text(callRaw(deployment.chain(), address, token.name())),
        text(callRaw(deployment.chain(), address, token.symbol())),
        number(
            callRaw(deployment.chain(), address, token.decimals()), 0, TokenMetadata.DECIMALS_MAX));
  }

  /**
   * Calls a token's view function and returns the undecoded result, or no bytes if the call
   * reverts.
   */
  public static Bytes callRaw(ChainClient chain, BridgeAddress token, RemoteFunctionCall<?> view)
      throws IOException {
    try {
      return Bytes.fromHexString(chain.call(token.toHex(), view.encodeFunctionCall()));
    } catch (RefusedException notImplemented) {
      return Bytes.EMPTY;
    } catch (IllegalArgumentException notHex) {
      throw new IOException(
          "the RPC of " + chainLabel(chain.chainId()) + " returned invalid hex data", notHex);
    }
  }

  /**
   * Decodes a {@code string}, or a {@code bytes32} as some old tokens such as MKR return. Returns
   * an empty string if the data is neither.
   */
  static String text(Bytes response) {
    Bytes content = response;
    if (response.size() != WORD) {
      OptionalInt offset = number(response, 0, response.size());
      if (offset.isEmpty()) {
        return "";
      }
      int start = offset.getAsInt() + WORD;
      OptionalInt length = number(response, offset.getAsInt(), response.size() - start);
      if (length.orElse(0) == 0) {
        return "";
      }
      content = response.slice(start, length.getAsInt());
    }
    return TokenMetadata.fit(new String(content.toArray(), StandardCharsets.UTF_8));
  }

  /**
   * Decodes the ABI word at a byte offset. Returns empty if the data is too short or the value
   * exceeds {@code max}.
   */
  private static OptionalInt number(Bytes response, int at, int max) {
    if (response.size() - at < WORD) {
      return OptionalInt.empty();
    }
    BigInteger word = response.slice(at, WORD).toUnsignedBigInteger();
    return word.compareTo(BigInteger.valueOf(max)) <= 0
        ? OptionalInt.of(word.intValue())
        : OptionalInt.empty();
  }
}
