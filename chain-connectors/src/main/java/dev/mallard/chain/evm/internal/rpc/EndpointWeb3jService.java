package dev.mallard.chain.evm.internal.rpc;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.web3j.protocol.ObjectMapperFactory;
import org.web3j.protocol.Service;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A web3j service that sends its requests through an {@link RpcEndpoint}, like all other requests
 * of the connector.
 */
public abstract class EndpointWeb3jService extends Service {
  /**
   * One JSON mapper for all instances. By default each web3j service has its own, which would
   * analyse every response type again.
   */
  private static final ObjectMapper SHARED = ObjectMapperFactory.getObjectMapper();

  EndpointWeb3jService() {
    super(false);
  }

  /**
   * Sends one call and returns its response. The message of a thrown exception names the endpoint.
   */
  public abstract RpcResponse dispatch(RpcCall call) throws IOException;

  @Override
  @SuppressWarnings("rawtypes") // web3j's interface has raw types.
  public <T extends Response> T send(Request request, Class<T> type) throws IOException {
    InputStream response = performIO(SHARED.writeValueAsString(request));
    try {
      return SHARED.readValue(response, type);
    } catch (JacksonException malformed) {
      throw new IOException(
          "the RPC's response to " + request.getMethod() + " is malformed", malformed);
    }
  }

  @Override
  protected InputStream performIO(String payload) throws IOException {
    JsonNode request = SHARED.readTree(payload);
    List<Map<String, Object>> responses = new ArrayList<>();
    for (JsonNode call : request.isArray() ? request : List.of(request)) {
      List<Object> params = new ArrayList<>();
      call.path("params")
          .forEach(param -> params.add(param.isString() ? param.stringValue() : param));
      RpcCall sent = new RpcCall(call.path("method").asString(""), params);
      responses.add(json(call.path("id"), dispatch(sent)));
    }
    return new ByteArrayInputStream(
        SHARED.writeValueAsBytes(request.isArray() ? responses : responses.getFirst()));
  }

  private static Map<String, Object> json(JsonNode id, RpcResponse response) {
    return switch (response) {
      case RpcResponse.Result result -> Map.of("id", id, "result", result.value());
      case RpcResponse.Failure failure -> {
        int code = Math.clamp(failure.code(), Integer.MIN_VALUE, Integer.MAX_VALUE);
        yield Map.of(
            "id",
            id,
            "error",
            Map.of("code", code, "message", failure.maskedMessage(), "data", failure.data()));
      }
    };
  }
}
