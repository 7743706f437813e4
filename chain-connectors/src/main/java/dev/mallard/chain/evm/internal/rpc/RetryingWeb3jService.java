package dev.mallard.chain.evm.internal.rpc;

import java.io.IOException;

/**
 * A web3j service for commands. It retries transient failures with {@link RpcRetry}, except for
 * calls that send a transaction.
 */
public final class RetryingWeb3jService extends EndpointWeb3jService {
  private final RpcEndpoint endpoint;
  private final NewestState newest;

  public RetryingWeb3jService(RpcEndpoint endpoint) {
    this.endpoint = endpoint;
    this.newest = new NewestState(endpoint);
  }

  @Override
  public RpcResponse dispatch(RpcCall call) throws IOException {
    try {
      return call.method().startsWith("eth_send")
          ? endpoint.send(call)
          : RpcRetry.send(call, () -> newest.send(call));
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }

  @Override
  public void close() {}
}
