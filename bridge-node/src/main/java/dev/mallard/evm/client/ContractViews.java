package dev.mallard.evm.client;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;

/** The contracts of a {@link ChainFile}, to ask their views and to encode what is sent to them. */
public record ContractViews(
    Outbox outbox, Inbox inbox, StakeRegistry registry, TokenBridge bridge) {

  /** All four. */
  public static ContractViews of(ChainFile file, ChainClient chain) {
    return new ContractViews(
        outbox(file.outbox().toHex(), chain),
        chain.load(Inbox::load, file.inbox().toHex()),
        registry(file.registry(), chain),
        chain.load(TokenBridge::load, file.bridge().toHex()));
  }

  /** An Outbox that no chain file names. */
  public static Outbox outbox(String address, ChainClient chain) {
    return chain.load(Outbox::load, address);
  }

  /** A StakeRegistry that no chain file names. */
  public static StakeRegistry registry(BridgeAddress address, ChainClient chain) {
    return chain.load(StakeRegistry::load, address.toHex());
  }

  /** What a view answers. */
  public static <T> T ask(RemoteFunctionCall<T> view) throws IOException {
    try {
      return view.send();
    } catch (IOException e) {
      throw e;
    } catch (Exception refused) { // web3j declares no less
      throw new IOException(String.valueOf(refused.getMessage()), refused);
    }
  }

  /** Sends a transaction and waits for it. */
  public static Step.Act transaction(
      ChainClient chain, Wallet from, Contract to, RemoteFunctionCall<?> call) {
    return transaction(chain, from, to, BigInteger.ZERO, call);
  }

  /** The same with coins. */
  public static Step.Act transaction(
      ChainClient chain, Wallet from, Contract to, BigInteger value, RemoteFunctionCall<?> call) {
    return () -> chain.transact(from, to.getContractAddress(), value, call.encodeFunctionCall());
  }

  /** Whether an address is not zero. */
  public static boolean isSomewhere(String address) {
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
