package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.methods.response.EthCall;
import tools.jackson.databind.json.JsonMapper;

final class EndpointWeb3jServiceTest {
  @Test
  void aResultOfTheWrongTypeIsAFailedRead() {
    EndpointWeb3jService service =
        new EndpointWeb3jService() {
          @Override
          public RpcResponse dispatch(RpcCall call) {
            return new RpcResponse.Result(JsonMapper.shared().createObjectNode());
          }

          @Override
          public void close() {}
        };
    assertThrows(
        IOException.class, new Request<>("eth_call", List.of(), service, EthCall.class)::send);
  }
}
