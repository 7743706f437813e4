package dev.mallard.testnet.bench.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint64;

final class SoakTrafficTest {
  @Test
  void theRecipientContractAgreesWithTheSenderOnlyOnTheSameSequence(@TempDir Path folder)
      throws IOException {
    Bytes expected = Bytes.wrap(new byte[32]);
    for (int message : "abc".chars().toArray()) {
      expected = SoakTraffic.next(expected, payload(message).toArray());
    }
    try (DevChain anvil = DevChain.start(folder, 31_337, 1, 1);
        ChainClient chain = ChainClient.connect(anvil.rpcUrl())) {
      Wallet wallet = Wallet.open(chain, 0);
      String recipient = "0x" + "50".repeat(20);
      chain.node().order("anvil_setCode", recipient, SoakTraffic.RECIPIENT);
      for (String delivered : List.of("abc", "ac", "abbc", "bac", "axc")) {
        chain.node().order("anvil_setStorageAt", recipient, "0x0", "0x" + "00".repeat(32));
        for (int message : delivered.chars().toArray()) {
          String call =
              FunctionEncoder.encode(
                  new Function(
                      "onMessageDelivered",
                      List.of(
                          new Uint64(1),
                          new Uint64(1),
                          Address.DEFAULT,
                          new DynamicBytes(payload(message).toArray())),
                      List.of()));
          chain.transact(wallet, recipient, BigInteger.ZERO, call);
        }
        assertEquals(
            delivered.equals("abc"),
            expected
                .toHexString()
                .equals(chain.node().ask("eth_getStorageAt", recipient, "0x0", "latest")),
            delivered);
      }
    }
  }

  private static Bytes payload(int message) {
    return Bytes.repeat((byte) message, SoakTraffic.PAYLOAD_BYTES);
  }
}
