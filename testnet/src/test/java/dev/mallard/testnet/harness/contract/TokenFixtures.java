package dev.mallard.testnet.harness.contract;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TestToken;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The contracts of TokenFixtures.sol, compiled once for all tests of a JVM. */
public final class TokenFixtures {
  private static final String COMPILE =
      """
      const content = require('node:fs').readFileSync(process.argv[1], 'utf8');
      const settings = { evmVersion: 'cancun', outputSelection: { '*': { '*': ['evm.bytecode.object'] } } };
      const input = { language: 'Solidity', sources: { fixtures: { content } }, settings };
      require('node:fs').writeFileSync(process.argv[2], require('./cached-solc.cjs').compile(JSON.stringify(input)));
      """;

  private static @Nullable JsonObject compiled;

  private TokenFixtures() {}

  private static synchronized JsonObject compile(Path folder) throws IOException {
    if (compiled == null) {
      Path source = Checkout.find("testnet/src/test/solidity/TokenFixtures.sol").orElseThrow();
      Path output = folder.resolve("solc.json");
      try (ChildProcess solc =
          ChildProcess.start(
              "solc",
              List.of("node", "-e", COMPILE, source.toString(), output.toString()),
              Checkout.find("contracts-abi").orElseThrow(),
              folder.resolve("solc.log"))) {
        waitForProcess(
            () -> "solc to exit\n" + solc.logTail(), Duration.ofMinutes(3), () -> !solc.isAlive());
        assertTrue(Files.exists(output), solc::logTail);
      }
      JsonObject all = new JsonObject(Files.readString(output));
      assertTrue(all.containsKey("contracts"), all::encode);
      compiled = all.getJsonObject("contracts").getJsonObject("fixtures");
    }
    return compiled;
  }

  /** Deploys the named contract as test account 0, and returns its address. */
  public static String deploy(Path folder, ChainClient chain, String name) throws IOException {
    JsonObject code = compile(folder).getJsonObject(name).getJsonObject("evm");
    String creation = "0x" + code.getJsonObject("bytecode").getString("object");
    return chain
        .transact(Wallet.open(chain, 0), "", BigInteger.ZERO, creation)
        .getContractAddress();
  }

  /**
   * Returns a web3j wrapper for the ERC-20 token at the given address. It can read state and encode
   * calls, but not send transactions.
   */
  public static TestToken token(ChainClient chain, String address) {
    return chain.load(TestToken::load, address);
  }

  public static void mint(ChainClient chain, String token, String holder, BigInteger units)
      throws IOException {
    String mint = token(chain, token).mint(holder, units).encodeFunctionCall();
    chain.transact(Wallet.open(chain, 0), token, BigInteger.ZERO, mint);
  }
}
