package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

final class JsonRpcWireTest {
  private final JsonRpcWire wire = new JsonRpcWire();

  @Test
  void parametersAreEncodedAsJacksonEncodesThem() {
    List<Object> params =
        Arrays.asList(
            "0x1",
            "a\"b",
            "a\\b",
            "\n",
            "é",
            true,
            null,
            7,
            0.5,
            List.of(),
            Map.of("a", Map.of(), "b", List.of("c", "d")));
    RpcCall call = new RpcCall("m", params);
    JsonNode batch = JsonMapper.shared().readTree(wire.encode(List.of(call, call)));
    assertEquals(
        JsonMapper.shared()
            .valueToTree(Map.of("jsonrpc", "2.0", "id", 1, "method", "m", "params", params)),
        batch.get(1));
  }

  @Test
  void aResponseIsDecodedWithoutItsSkippedFieldsUnlessItIsCut() throws Exception {
    String kept = "\"a\":[1,4294967296,99999999999999999999,0.5,true,null,{},[],\"x\"]}";
    byte[] body =
        ("{\"result\":{\"transactions\":[{\"b\":[]}],\"logs\":\"x\"," + kept + "}")
            .getBytes(StandardCharsets.UTF_8);
    assertEquals(JsonMapper.shared().readTree("{" + kept), wire.decode(body, 1).getFirst().value());
    for (int length = 0; length < body.length; length++) {
      byte[] cut = Arrays.copyOf(body, length);
      assertThrows(EndpointFaultException.class, () -> wire.decode(cut, 1));
    }
  }

  @Test
  void depthAndTokensAreBounded() {
    for (String result :
        List.of("[".repeat(50_000) + "]".repeat(50_000), "[" + "0,".repeat(1 << 18) + "0]")) {
      byte[] body = ("{\"result\":" + result + "}").getBytes(StandardCharsets.UTF_8);
      assertThrows(EndpointFaultException.class, () -> wire.decode(body, 1));
    }
  }

  @Test
  void hexIsStrict() throws Exception {
    assertArrayEquals(new byte[] {10, -1}, text("0x0aFf").asData());
    assertEquals(Long.MAX_VALUE, text("0x7fffffffffffffff").asNumber());
    assertThrows(EndpointFaultException.class, text("0x8000000000000000")::asNumber);
    for (String wrong : List.of("", "00", "0X00", "0x0", "0xg0", "0x0g", "0x-1", "0x0İ", "0x0²")) {
      assertThrows(EndpointFaultException.class, text(wrong)::asData, wrong);
    }
  }

  @Test
  void anAbiNumberMustFitItsBits() throws Exception {
    for (int bit = 0; bit < 256; bit++) {
      byte[] word = new byte[32];
      word[31 - bit / 8] = (byte) (1 << (bit % 8));
      AbiReader reader = new AbiReader(word);
      int tooFew = bit;
      assertEquals(BigInteger.TWO.pow(bit), reader.unsigned(0, bit + 1));
      assertThrows(EndpointFaultException.class, () -> reader.unsigned(0, tooFew));
      assertThrows(EndpointFaultException.class, () -> reader.number(0, Math.min(tooFew, 64)));
    }
  }

  private static RpcObject text(String value) {
    return new RpcObject(JsonNodeFactory.instance.stringNode(value));
  }
}
