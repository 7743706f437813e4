package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.chain.http.HttpStatusException;
import java.util.regex.Pattern;

/**
 * Calls a JSON-RPC method that an endpoint need not support, and distinguishes an endpoint that
 * refuses the method from a request that has failed.
 */
public final class OptionalMethod {

  /** Matches the error messages with which chain nodes and their proxies refuse a method. */
  private static final Pattern REFUSING_MESSAGE =
      Pattern.compile(
          "(?i)not (allowed|available|supported|enabled|whitelisted)"
              + "|unsupported|unauthorized|forbidden");

  private OptionalMethod() {}

  /**
   * Returns the result, or an error response if the endpoint or its proxy refuses the method.
   *
   * @throws EndpointFaultException if the request fails for any other reason
   */
  public static RpcResponse send(RpcRetry.Requests<RpcResponse> request)
      throws EndpointFaultException {
    RpcResponse response;
    try {
      response = request.run();
    } catch (EndpointFaultException failed) {
      String message = String.valueOf(failed.getMessage());
      if (failed.getCause() instanceof HttpStatusException http && isRefusal(http.status())) {
        return new RpcResponse.Failure(RpcResponse.NO_SUCH_METHOD, message, "");
      }
      throw failed;
    }
    if (response instanceof RpcResponse.Failure failure
        && !failure.isMethodMissing()
        && !REFUSING_MESSAGE.matcher(failure.message()).find()) {
      throw failure.fault();
    }
    return response;
  }

  /** Returns whether an HTTP status is a client error, except a timeout or a rate limit. */
  private static boolean isRefusal(int status) {
    return status / 100 == 4 && status != 408 && status != 429;
  }
}
