package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;

/** Calls the views of the contracts' readers at one block of a chain. */
public interface ContractViews {
  /**
   * The maximum number of chains that an Outbox can connect, equal to its {@code DESTINATIONS_MAX}.
   */
  int DESTINATIONS_MAX = 31;

  ChainClient chain();

  /** Returns the block whose state the views read. */
  DefaultBlockParameter viewBlock();

  /** The views of any contracts at a block. */
  record AtBlock(ChainClient chain, DefaultBlockParameter viewBlock) implements ContractViews {}

  /** A call has succeeded, but its result does not have the view's type. */
  final class UndecodableException extends IOException {
    private static final long serialVersionUID = 1L;

    private UndecodableException(String message, IOException cause) {
      super(message, cause);
    }
  }

  /** Returns the views of whichever block is the newest at each call. */
  static ContractViews latest(ChainClient chain) {
    return new AtBlock(chain, DefaultBlockParameterName.LATEST);
  }

  /** Names the chain's endpoint, for a message about data that it lacks. */
  default String rpcLabel() {
    return "the RPC of " + chainLabel(chain().chainId()) + " at " + chain().node().name();
  }

  /**
   * Calls a view.
   *
   * @throws RefusedException if the call reverts
   * @throws UndecodableException if its result is malformed, or the address has no contract
   */
  default <T> T read(View<T> view) throws IOException {
    String address = view.contract().toHex();
    byte[] result = bytesOf(chain(), chain().reader().sendCall(address, view.data(), viewBlock()));
    try {
      return view.decode(result);
    } catch (IOException malformed) {
      String problem =
          result.length == 0
              ? "no contract at " + address + " answers the call"
              : malformed.getMessage();
      throw new UndecodableException(rpcLabel() + ": " + problem, malformed);
    }
  }

  /** Starts {@link #read} on a virtual thread. */
  default <T> IoFuture<T> start(View<T> view) {
    return IoFuture.start(() -> read(view));
  }

  /**
   * Calls a view that the contract may not implement. Returns empty if the call reverts or its
   * result cannot be decoded.
   *
   * @throws IOException if the RPC request fails
   */
  default <T> Optional<T> readIfImplemented(View<T> view) throws IOException {
    try {
      return Optional.of(read(view));
    } catch (RefusedException | UndecodableException notImplemented) {
      return Optional.empty();
    }
  }

  /**
   * Returns the ids of the connected chains. The Outbox has no getter for the list's length, so
   * this reads elements until a call reverts.
   */
  default List<BigInteger> connectedChains(OutboxReader outbox) throws IOException {
    List<BigInteger> chains = new ArrayList<>();
    try {
      while (chains.size() < DESTINATIONS_MAX) {
        chains.add(read(outbox.destinations(chains.size())));
      }
      return chains;
    } catch (RefusedException end) {
      return chains;
    }
  }

  private static byte[] bytesOf(ChainClient chain, @Nullable String result) throws IOException {
    try {
      return Bytes.fromHexString(Objects.requireNonNullElse(result, "0x")).toArrayUnsafe();
    } catch (IllegalArgumentException notHex) {
      throw new IOException(
          "the RPC of " + chainLabel(chain.chainId()) + " returned invalid hex data", notHex);
    }
  }

  /**
   * Calls a view that the contract may not implement, at the newest block. Returns empty if the
   * call reverts or returns nothing.
   */
  static <T> Optional<T> tryRead(ChainClient chain, View<T> view) throws IOException {
    return tryRead(chain, BridgeAddress.ZERO, view);
  }

  /**
   * Calls a view that the contract may not implement, from the given account at the newest block.
   * Returns empty if the call reverts or returns nothing.
   */
  static <T> Optional<T> tryRead(ChainClient chain, BridgeAddress from, View<T> view)
      throws IOException {
    try {
      String result = chain.call(from.toHex(), view.contract().toHex(), view.data());
      byte[] bytes = bytesOf(chain, result);
      return bytes.length == 0 ? Optional.empty() : Optional.of(view.decode(bytes));
    } catch (RefusedException reverted) {
      return Optional.empty();
    }
  }

  static boolean isNonZero(String address) {
    return !BridgeAddress.fromHex(address).equals(BridgeAddress.ZERO);
  }

  /** Returns whether two hex addresses are equal, ignoring letter case. */
  static boolean isSame(String one, String other) {
    return BridgeAddress.fromHex(one).equals(BridgeAddress.fromHex(other));
  }
}
