package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Works around a race in the transaction pool of anvil 1.7. If a transaction arrives just as the
 * account's previous transaction is mined, anvil may queue it forever, waiting for that
 * predecessor. Only senders that never replace a stalled transaction need this workaround.
 */
public final class AnvilQueue {
  private final RpcEndpoint endpoint;
  private volatile @Nullable Boolean isAnvil;

  public AnvilQueue(RpcEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  /**
   * Submits an accepted transaction again, unchanged, if it is stuck. Call this before the account
   * sends its next one.
   */
  public void resubmitIfStuck(BridgeAddress account, SenderAccount.Signed sent)
      throws UnconfirmedException {
    if (!isStuck(account, sent.nonce())) {
      return;
    }
    try {
      // Clear the account's whole pool first: anvil refuses a transaction that it already holds,
      // and anvil_dropTransaction does not remove queued transactions.
      JsonNode _ = call("anvil_removePoolTransactions", account.toHex()).value();
      JsonNode _ = call("eth_sendRawTransaction", sent.raw()).value();
    } catch (EndpointFaultException failed) {
      throw new UnconfirmedException(
          sent.hash().toHex(), "resubmitting it failed: " + failed.getMessage());
    }
  }

  /**
   * Returns whether anvil holds the transaction with this nonce as queued (not executable),
   * although the nonce is the account's next one. It must be the account's only queued transaction.
   */
  private boolean isStuck(BridgeAddress account, long nonce) {
    try {
      if (!isAnvil()
          || endpoint.send(RpcCall.nonce(account, "latest")).object("the nonce").asNumber()
              != nonce) {
        return false;
      }
      return call("txpool_inspect").value().path("queued").properties().stream()
          .filter(entry -> entry.getKey().equalsIgnoreCase(account.toHex()))
          .map(Map.Entry::getValue)
          .anyMatch(queued -> queued.size() == 1 && queued.has(Long.toString(nonce)));
    } catch (EndpointFaultException unknown) {
      // The transaction was accepted, so a failed check must not report it as failed.
      return false;
    }
  }

  /**
   * Returns whether the endpoint is anvil. The client's name is requested only once, and an
   * endpoint that gives no name is assumed not to be anvil.
   */
  private boolean isAnvil() throws EndpointFaultException {
    if (isAnvil == null) {
      isAnvil =
          call("web3_clientVersion") instanceof RpcResponse.Result result
              && result.value().asString("").startsWith("anvil/");
    }
    return isAnvil;
  }

  private RpcResponse call(String method, Object... params) throws EndpointFaultException {
    return endpoint.send(new RpcCall(method, List.of(params)));
  }
}
