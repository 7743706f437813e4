package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.stake.Hash32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class TransactionReaderTest {
  @ParameterizedTest
  @CsvSource({
    "type=0x2, 0",
    "gasUsedForL1=0x500, 0",
    "l1Fee=0x64 l1FeeScalar=0.684, 100",
    "l1Fee=0x64 operatorFeeScalar=0x3e8 operatorFeeConstant=0x5, 126",
    "l1Fee=0x64 operatorFeeScalar=0x2 operatorFeeConstant=0x5 daFootprintGasScalar=0x190, 4200105"
  })
  void theDataFeeIsWhatARollupChargesBesidesGas(String fields, long wei) throws Exception {
    ObjectNode receipt =
        JsonMapper.shared()
            .createObjectNode()
            .put("transactionHash", Hash32.ZERO.toHex())
            .put("blockHash", Hash32.ZERO.toHex())
            .put("blockNumber", "0x1")
            .put("status", "0x1")
            .put("gasUsed", "0x5208");
    for (String field : fields.split(" ", -1)) {
      receipt.put(field.split("=", -1)[0], field.split("=", -1)[1]);
    }
    RpcResponse response = new RpcResponse.Result(receipt);
    assertEquals(wei, TransactionReader.receipt(response, Hash32.ZERO).dataFee().longValueExact());
  }
}
