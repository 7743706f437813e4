package dev.mallard.family.token;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads one chain's token bridge. Tokens have their 20-byte addresses on this chain, where zero is
 * the native token. Amounts are in the token's smallest unit on this chain.
 */
public interface TokenView extends AutoCloseable {
  /** Returns the chain's file. */
  ChainDescriptor file();

  /** Returns the chain's id. */
  default RsmId id() {
    return file().id();
  }

  /** Returns the token bridge's address. */
  BridgeAddress bridge();

  /** Returns the token bridge that is bound for a remote chain, if any. */
  Optional<BridgeAddress> peer(RsmId remote) throws IOException;

  /** Returns the native token, the chain file's tokens, and the registered original tokens. */
  List<BridgeAddress> originals() throws IOException;

  /** Returns what a token reports, whether or not it is registered. */
  TokenMetadata metadata(BridgeAddress token) throws IOException;

  /** Fails with the reason if there is no token at an address other than zero. */
  default void requireToken(BridgeAddress token) throws IOException {
    if (metadata(token).decimals().isEmpty()) {
      throw new IOException(label(token) + " does not exist");
    }
  }

  /** Returns the token that an address wraps, or else the address as a token of this chain. */
  TokenId originOf(BridgeAddress token) throws IOException;

  /** Returns a token's form on this chain, or empty if it is not registered here. */
  Optional<LocalToken> find(TokenId token) throws IOException;

  /** Returns whether an original token is registered for deposits towards a remote chain. */
  boolean isRegistered(BridgeAddress token, RsmId remote) throws IOException;

  /** Returns the amount of an original token that is booked as escrow for a remote chain. */
  BigInteger escrow(BridgeAddress token, RsmId remote) throws IOException;

  /** Returns the rate limit on a token's payouts for transfers from a chain, if there is one. */
  Optional<RateLimit> limit(BridgeAddress token, RsmId from) throws IOException;

  /**
   * Returns how many more transfers from a bound chain can be delayed, if this chain limits that.
   */
  default OptionalLong freeSlots(RsmId from) throws IOException {
    return OptionalLong.empty();
  }

  /** Describes the powers of a token's issuer over the escrow, as far as the chain shows them. */
  List<String> issuerWarnings(BridgeAddress token) throws IOException;

  /** Cuts a name and symbol to the lengths that wrapped tokens can have on this chain. */
  TokenMetadata shorten(TokenMetadata original);

  /** Parses a token in the chain's own notation. Hex addresses and symbols give an empty result. */
  Optional<BridgeAddress> parse(String text);

  /** Writes a token's address in the chain's notation. */
  String write(BridgeAddress token);

  /** Returns a label such as "token 0x… of chain 1" or "the native token of chain 1". */
  String label(BridgeAddress token);

  @Override
  void close();
}
