package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/** Calls the view functions of contracts through their generated wrappers. */
public final class ContractViews {
  /**
   * The maximum number of chains that an Outbox can connect, equal to its {@code DESTINATIONS_MAX}.
   */
  private static final int DESTINATIONS_MAX = 31;

  private ContractViews() {}

  /**
   * Calls a view function and returns its result. Every failure is thrown as an {@code
   * IOException}.
   */
  public static <T> T callView(RemoteFunctionCall<T> view) throws IOException {
    try {
      return view.send();
    } catch (IOException e) {
      throw e;
    } catch (Exception refused) { // web3j declares the general Exception.
      throw new IOException(String.valueOf(refused.getMessage()), refused);
    }
  }

  /** Starts a view call on a virtual thread. */
  public static <T> IoFuture<T> startView(RemoteFunctionCall<T> view) {
    return IoFuture.start(() -> callView(view));
  }

  /** Calls a view function that returns an address. */
  public static BridgeAddress callAddressView(RemoteFunctionCall<String> view) throws IOException {
    return BridgeAddress.fromHex(callView(view));
  }

  /**
   * Calls a view function that the contract may not implement. Returns empty if the call reverts or
   * its result cannot be decoded.
   *
   * @throws IOException if the RPC request fails
   */
  public static <T> Optional<T> callViewIfImplemented(RemoteFunctionCall<T> view)
      throws IOException {
    try {
      return Optional.of(callView(view));
    } catch (RefusedException reverted) {
      return Optional.empty();
    } catch (IOException failed) {
      if (isUndecodable(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  /**
   * Calls a view that the contract may not implement, at the newest block. Returns empty if the
   * call reverts or returns nothing.
   */
  public static <T> Optional<T> tryRead(ChainClient chain, View<T> view) throws IOException {
    return tryRead(chain, BridgeAddress.ZERO, view);
  }

  /** Like {@link #tryRead(ChainClient, View)}, from the given account. */
  public static <T> Optional<T> tryRead(ChainClient chain, BridgeAddress from, View<T> view)
      throws IOException {
    try {
      String result = chain.call(from.toHex(), view.contract().toHex(), view.data());
      byte[] bytes = Numeric.hexStringToByteArray(Objects.requireNonNullElse(result, "0x"));
      return bytes.length == 0 ? Optional.empty() : Optional.of(view.decode(bytes));
    } catch (RefusedException reverted) {
      return Optional.empty();
    }
  }

  /** Returns whether a view call has failed because web3j could not decode its result. */
  static boolean isUndecodable(IOException failure) {
    return failure.getCause() instanceof RuntimeException;
  }

  /**
   * Returns the ids of the connected chains. The Outbox has no getter for the list's length, so
   * this reads elements until a call reverts.
   */
  public static List<BigInteger> destinations(Outbox outbox) throws IOException {
    List<BigInteger> chains = new ArrayList<>();
    try {
      while (chains.size() < DESTINATIONS_MAX) {
        chains.add(callView(outbox.destinations(BigInteger.valueOf(chains.size()))));
      }
      return chains;
    } catch (RefusedException end) {
      return chains;
    }
  }

  public static boolean isNonZero(String address) {
    return !BridgeAddress.fromHex(address).equals(BridgeAddress.ZERO);
  }

  /** Returns whether two hex addresses are equal, ignoring letter case. */
  public static boolean isSame(String one, String other) {
    return BridgeAddress.fromHex(one).equals(BridgeAddress.fromHex(other));
  }

  /**
   * Calls a getter of an unverified contract. Returns empty if it reverts or does not return an
   * address.
   */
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
