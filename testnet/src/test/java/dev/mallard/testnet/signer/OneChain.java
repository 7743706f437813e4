package dev.mallard.testnet.signer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.repeat.Interrupter;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The fixture of tests that pay from an account on one anvil. */
abstract class OneChain {
  static final long CHAIN = 71;
  static final String RECIPIENT = "0x00000000000000000000000000000000000000ee";

  @TempDir Path folder;
  @AutoClose DevChain anvil;
  @AutoClose ChainClient chain;
  @AutoClose Interrupter cli;
  String pay;

  @BeforeEach
  void start() throws IOException {
    anvil = DevChain.start(folder, CHAIN, 0, 6);
    chain = anvil.client;
    cli = new Interrupter(folder);
    pay = "key send " + RECIPIENT + " --amount 1 --yes --rpc " + anvil.rpcUrl();
  }

  String expect(int code, String line, String part) throws Exception {
    return cli.run(line).expect(code, part).text();
  }

  void assertPaid(int times) throws IOException {
    assertEquals(
        BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(times)), chain.balance(RECIPIENT));
  }
}
