package dev.mallard.evm.client;

import dev.mallard.contracts.Outbox;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;

/** Reads the views of contracts through their generated wrappers. */
public final class ContractViews {
  /** The Outbox's {@code DESTINATIONS_MAX}. */
  private static final int DESTINATIONS_MAX = 31;

  private ContractViews() {}

  /** What a view returns. */
  public static <T> T ask(RemoteFunctionCall<T> view) throws IOException {
    try {
      return view.send();
    } catch (IOException e) {
      throw e;
    } catch (Exception refused) { // web3j declares no less
      throw new IOException(String.valueOf(refused.getMessage()), refused);
    }
  }

  /** The address that a view returns. */
  public static BridgeAddress askAddress(RemoteFunctionCall<String> view) throws IOException {
    return BridgeAddress.fromHex(ask(view));
  }

  /**
   * A view of a contract that need not implement it; empty if it reverts or returns something else.
   *
   * @throws IOException if the chain does not answer
   */
  public static <T> Optional<T> askIfImplemented(RemoteFunctionCall<T> view) throws IOException {
    try {
      return Optional.of(ask(view));
    } catch (RefusedException reverted) {
      return Optional.empty();
    } catch (IOException failed) {
      if (failed.getCause() instanceof RuntimeException) { // web3j could not decode the result
        return Optional.empty();
      }
      throw failed;
    }
  }

  /**
   * The ids of the connected chains. The list has no length getter: the read behind its end
   * reverts.
   */
  public static List<BigInteger> destinations(Outbox outbox) throws IOException {
    List<BigInteger> chains = new ArrayList<>();
    try {
      while (chains.size() < DESTINATIONS_MAX) {
        chains.add(ask(outbox.destinations(BigInteger.valueOf(chains.size()))));
      }
      return chains;
    } catch (RefusedException end) {
      return chains;
    }
  }

  /** Whether an address is not zero. */
  public static boolean isNonZero(String address) {
    return !BridgeAddress.fromHex(address).equals(BridgeAddress.ZERO);
  }

  /** Compares addresses in either letter case. */
  public static boolean isSame(String one, String other) {
    return BridgeAddress.fromHex(one).equals(BridgeAddress.fromHex(other));
  }

  /** What a getter of an unverified contract returns; empty unless that is an address. */
  public static Optional<BridgeAddress> address(
      ChainClient chain, String contract, RemoteFunctionCall<String> getter) throws IOException {
    try {
      return Optional.ofNullable(chain.call(contract, getter.encodeFunctionCall()))
          .filter(word -> word.matches("0x0{24}\\p{XDigit}{40}"))
          .map(word -> BridgeAddress.fromHex("0x" + word.substring(word.length() - 40)));
    } catch (RefusedException noSuchGetter) {
      return Optional.empty();
    }
  }
}
