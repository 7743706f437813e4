package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.methods.response.Log;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A deployment of Correspondent.sol, which sends to one chain and logs what it receives. */
record Correspondent(WritableChain chain, RsmId remote, BridgeAddress address) {
  private static final BigInteger FEE_MAX = BigInteger.TEN.pow(18);
  private static final int WORD = 32;

  private static final String COMPILE =
      """
      const content = require('node:fs').readFileSync(process.argv[1], 'utf8');
      const settings = { evmVersion: 'cancun', outputSelection: { '*': { '*': ['evm.bytecode.object'] } } };
      const input = { language: 'Solidity', sources: { source: { content } }, settings };
      require('node:fs').writeFileSync(process.argv[2], require('solc').compile(JSON.stringify(input)));
      """;

  /** A call of {@code onMessageDelivered}. */
  record Received(long index, BridgeAddress sender, Bytes payload) {}

  /** A call of {@code onReceipt}. */
  record Reported(long index, Outcome outcome, Bytes answer, Bytes payload) {}

  static Correspondent deploy(WritableChain chain, RsmId remote, Path folder) throws IOException {
    String address =
        chain
            .chain()
            .transact(chain.wallet(), "", BigInteger.ZERO, compile(folder))
            .getContractAddress();
    return new Correspondent(chain, remote, BridgeAddress.fromHex(address));
  }

  private static String compile(Path folder) throws IOException {
    Path source = Checkout.find("testnet/src/test/solidity/Correspondent.sol").orElseThrow();
    Path output = folder.resolve("solc.json");
    try (ChildProcess solc =
        ChildProcess.start(
            "solc",
            List.of("node", "-e", COMPILE, source.toString(), output.toString()),
            Checkout.find("contracts-abi").orElseThrow(),
            folder.resolve("solc.log"))) {
      waitForProcess("solc to exit", Duration.ofMinutes(3), () -> !solc.isAlive());
      assertTrue(Files.exists(output), solc::logTail);
    }
    JsonNode result = JsonMapper.shared().readTree(output);
    assertTrue(result.has("contracts"), result::toString);
    return "0x" + result.at("/contracts/source/Correspondent/evm/bytecode/object").asString();
  }

  /** Sends a message, and waits until it is mined. */
  Sent send(BridgeAddress recipient, int flags, Bytes payload) throws IOException {
    Function call =
        new Function(
            "send",
            List.of(
                new Address(chain.file().outbox().toHex()),
                new Uint64(remote.value()),
                new Address(recipient.toHex()),
                new Uint8(flags),
                new DynamicBytes(payload.toArray())),
            List.of());
    List<Log> logs =
        chain
            .chain()
            .transact(chain.wallet(), address.toHex(), FEE_MAX, FunctionEncoder.encode(call))
            .getLogs();
    return SentSearch.in(logs, chain.file(), BigInteger.valueOf(remote.value())).getFirst();
  }

  List<Received> received() throws IOException {
    return logs("Received(uint64,address,bytes)").stream()
        .map(log ->
            new Received(
                topic(log, 1).toLong(),
                BridgeAddress.fromHex(new Address(topic(log, 2).toUnsignedBigInteger()).getValue()),
                bytes(log, 0)))
        .toList();
  }

  List<Reported> reported() throws IOException {
    return logs("Reported(uint64,uint8,bytes,bytes)").stream()
        .map(log ->
            new Reported(
                topic(log, 1).toLong(),
                Outcome.ofCode(topic(log, 2).toInt()),
                bytes(log, 0),
                bytes(log, 1)))
        .toList();
  }

  private List<Log> logs(String event) throws IOException {
    return chain.chain().logs(address.toHex(), Hash.sha3String(event), 0);
  }

  private static Bytes topic(Log log, int place) {
    return Bytes.fromHexString(log.getTopics().get(place)).trimLeadingZeros();
  }

  /**
   * Decodes an event argument of the type {@code bytes}, given its position among the non-indexed
   * arguments.
   */
  private static Bytes bytes(Log log, int place) {
    Bytes data = Bytes.fromHexString(log.getData());
    int start = data.slice(place * WORD, WORD).trimLeadingZeros().toInt();
    return data.slice(start + WORD, data.slice(start, WORD).trimLeadingZeros().toInt());
  }
}
