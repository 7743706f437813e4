package dev.mallard.testnet.campaign.rpc;

import dev.mallard.stake.Hash32;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelTransaction;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Serves the JSON-RPC methods that submit and look up one validator's transactions at one model
 * endpoint.
 */
final class PoolMethods {

  private final ModelChain chain;
  private final Timeline time;
  private final int sender;

  /** Transactions that this endpoint has accepted but not yet relayed to the chain's pool. */
  private final Map<Hash32, ModelTransaction> held = new LinkedHashMap<>();

  PoolMethods(ModelChain chain, Timeline time, int sender) {
    this.chain = chain;
    this.time = time;
    this.sender = sender;
  }

  String send(EndpointView view, ModelTransaction transaction) throws RpcError {
    if (view.isForeign()) {
      throw new RpcError("invalid sender");
    }
    Optional<Fault> refusing = view.fault(Part.POOL, Mode.ERROR);
    if (refusing.isPresent()) {
      // Some pools, such as geth's, check the nonce first. Even when full, they reject a used
      // nonce with "nonce too low".
      boolean isNonceFirst = refusing.get().variant(2) == 0;
      boolean isOld = transaction.nonce() < chain.latest().state().nonces().get(sender);
      throw new RpcError(isNonceFirst && isOld ? "nonce too low" : "txpool is full");
    }
    Optional<Fault> holding =
        view.fault(Part.POOL, Mode.STALL).or(() -> view.fault(Part.POOL, Mode.LAG));
    if (holding.isPresent()) {
      hold(transaction, holding.get());
      return transaction.hash().toHex();
    }
    int faultVariant = view.variant(Part.POOL, 4);
    Optional<String> refusal =
        switch (faultVariant) {
          case 0 -> Optional.of("transaction underpriced");
          case 1 -> Optional.of("nonce too low");
          case 2 -> relayAndRefuse(view, transaction);
          default -> chain.offer(transaction);
        };
    if (refusal.isPresent()) {
      throw new RpcError(refusal.get());
    }
    return transaction.hash().toHex();
  }

  /**
   * Relays the transaction to the chain but returns an error, so that it can be mined although the
   * sender saw a failure.
   */
  private Optional<String> relayAndRefuse(EndpointView view, ModelTransaction transaction) {
    Optional<String> refusal = chain.offer(transaction);
    return view.variant(Part.POOL, 8) == 2
        ? refusal.or(() -> Optional.of("insufficient funds"))
        : Optional.of("upstream timed out");
  }

  /**
   * Keeps an accepted transaction from reaching the chain's pool. With a {@code LAG} fault it is
   * passed on after the lag, or when the fault ends if that is sooner. With a {@code STALL} fault
   * it is passed on or dropped when the fault ends, as {@link Fault#variant} decides.
   */
  private void hold(ModelTransaction transaction, Fault fault) {
    held.put(transaction.hash(), transaction);
    long remaining = fault.untilMillis() - time.now();
    boolean isLag = fault.mode() == Mode.LAG;
    time.after(
        isLag ? Math.min(remaining, fault.amount()) : remaining,
        () -> {
          if (held.remove(transaction.hash()) != null && (isLag || fault.variant(2) == 0)) {
            Optional<String> _ = chain.offer(transaction);
          }
        });
  }

  String nonce(EndpointView view, JsonNode block) throws RpcError {
    long nonce = view.state(block).nonces().get(sender);
    if (block.stringValue().equals("pending") && !view.isForeign()) {
      nonce = chain.pool().pendingNonce(sender, nonce);
      for (ModelTransaction transaction : held.values()) {
        nonce += transaction.nonce() == nonce ? 1 : 0;
      }
      nonce += view.variant(Part.POOL, 4) == 3 ? 4 : 0;
    }
    return ReadMethods.quantity(nonce);
  }

  /**
   * Returns the response to a lookup of a transaction or, if {@code isReceipt} is set, of its
   * receipt. Returns null if this endpoint does not know the transaction, or if the receipt of a
   * pending one is requested.
   */
  @Nullable Object lookUp(EndpointView view, Hash32 hash, boolean isReceipt) {
    Optional<ModelBlock> found =
        chain.blockOf(hash).filter(block -> block.number() <= view.latestNumber());
    if (view.isForeign() || found.isEmpty()) {
      boolean isPending = held.containsKey(hash) || chain.pool().has(sender, hash);
      return isPending && !isReceipt && !view.isForeign() ? Map.of("hash", hash.toHex()) : null;
    }
    ModelBlock block = found.get();
    ModelBlock.Receipt receipt =
        block.receipts().stream()
            .filter(it -> it.transaction().hash().equals(hash))
            .findFirst()
            .orElseThrow();
    return new TreeMap<>(
        Map.of(
            "transactionHash", hash.toHex(),
            "blockNumber", ReadMethods.quantity(block.number()),
            "blockHash", block.head().ref().hash().toHex(),
            "status", receipt.isSuccess() ? "0x1" : "0x0",
            "gasUsed", ReadMethods.quantity(receipt.gasUsed())));
  }
}
