package dev.mallard.chain.evm;

import java.io.IOException;

/** web3j's way to a node for commands: see {@link RpcRetry}. */
final class RetryingWeb3jService extends EndpointWeb3jService {
  private final RpcEndpoint endpoint;

  RetryingWeb3jService(RpcEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  @Override
  RpcAnswer ask(RpcCall call) throws IOException {
    try {
      return call.method().startsWith("eth_send")
          ? endpoint.ask(call)
          : RpcRetry.ask(endpoint, call);
    } catch (EndpointFaultException fault) {
      throw new IOException(endpoint.name() + ": " + fault.getMessage(), fault);
    }
  }

  @Override
  public void close() {}
}
