package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.operations.flow.send.ExportPort;
import dev.mallard.operations.flow.send.ExportRequest;
import dev.mallard.operations.flow.send.SignedTransaction;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Hash;
import org.web3j.crypto.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes calls as a batch file for Safe's Transaction Builder. A batch names no nonce and never
 * expires, so it is known not to have executed only while the Safe's nonce stays the same. Each
 * call's record therefore stores the nonce that the Safe had at the export.
 */
record SafeExport(EvmTransactions port) implements ExportPort<TransactionTemplate> {
  /**
   * The most calls in one batch. The Safe's owners must be able to review a batch, and a repeated
   * command searches the chain for each call.
   */
  private static final int CALLS_MAX = 20;

  private static final JsonMapper JSON = JsonMapper.shared();

  private SafeContract safe() {
    return new SafeContract(port.chain(), port.wallet().address());
  }

  @Override
  public SignedTransaction prepare(
      TransactionTemplate call, ExportRequest request, Optional<String> payment)
      throws IOException {
    long block = port.chain().latestBlock();
    return new SignedTransaction(
        safe().nonceAt(block).longValueExact(),
        List.of("export-" + Bytes.random(8).toUnprefixedHexString()),
        "",
        Map.of(
            CALLS,
            Hash.sha3String(call.to() + " " + call.value() + " " + call.data()),
            "to",
            call.to(),
            "value",
            call.value().toString(),
            "data",
            call.data(),
            "gas",
            Long.toString(call.gas()),
            "exportBlock",
            Long.toString(block)));
  }

  @Override
  public boolean spends(SignedTransaction prepared) {
    return call(prepared).value().signum() > 0;
  }

  /**
   * Returns whether the calls fit one batch. They may use half of a transaction's maximum gas; the
   * rest is left for the Safe itself, and for state changes before the execution.
   */
  @Override
  public boolean fits(List<TransactionRecord> batch) throws IOException {
    return batch.size() <= CALLS_MAX
        && batch.stream().mapToLong(one -> Long.parseLong(one.signed().get("gas"))).sum()
            <= port.chain().gasMax() / 2;
  }

  @Override
  public TransactionRecord lookUp(TransactionRecord exported, ExportPort.Claims claims)
      throws IOException {
    if (port.isOfOtherChain(exported)) {
      return exported.with(Status.OTHER_CHAIN);
    }
    if (exported.status() == Status.EXECUTED && port.isCanonical(exported.signed())) {
      return exported;
    }
    SignedTransaction stored = exported.signed();
    long exportBlock = Long.parseLong(stored.get("exportBlock"));
    long newest = port.chain().latestBlock();
    if (newest < exportBlock) {
      throw new IOException(
          "the chain node is behind block "
              + exportBlock
              + " of an earlier export: repeat this command once it is in sync");
    }
    if (safe().nonceAt(newest).longValueExact()
        == stored.slot()) { // After a reorg, the signed Safe transaction can be mined again.
      return exported.with(exported.status().isOpen() ? Status.MISSING : Status.UNKNOWN);
    }
    SafeContract.Call call = call(stored);
    for (SafeContract.Execution execution : safe().executionsOf(call, exportBlock + 1, newest)) {
      if (claims.claim(execution.safeHash() + " " + stored.get(CALLS))) {
        String hash = execution.log().getTransactionHash();
        return exported
            .with(
                new SignedTransaction(stored.slot(), List.of(hash), hash, stored.content())
                    .with("block", execution.log().getBlockNumber().toString())
                    .with("blockHash", execution.log().getBlockHash()))
            .with(Status.EXECUTED);
      }
    }
    return exported.with(Status.UNKNOWN);
  }

  @Override
  public Duration sinceExecution(TransactionRecord executed) throws IOException {
    return Duration.ofSeconds(
        seconds(port.chain().latestBlock())
            - seconds(Long.parseLong(executed.signed().get("block"))));
  }

  private long seconds(long block) throws IOException {
    return port.chain().timeOf(block);
  }

  @Override
  public String describeUnknown() {
    return "was not recognized among the Safe's later transactions. If it is still queued, execute it and repeat this command";
  }

  @Override
  public boolean expires() {
    return false;
  }

  @Override
  public String target(TransactionRecord exported) {
    return call(exported.signed()).to().toHexString();
  }

  @Override
  public String extension() {
    return ".json";
  }

  @Override
  public Bytes encode(String name, List<TransactionRecord> batch) {
    return encode(port.chain().chainId(), safe().address(), name, batch);
  }

  static Bytes encode(long chain, String safe, String name, List<TransactionRecord> batch) {
    ObjectNode file =
        JSON.createObjectNode()
            .put("version", "1.0")
            .put("chainId", Long.toString(chain))
            .put("createdAt", batch.getFirst().sentMillis());
    // The Transaction Builder computes the checksum in JavaScript, which escapes characters outside
    // printable ASCII differently. Such characters are therefore replaced.
    String description =
        batch.stream()
            .map(TransactionRecord::step)
            .collect(Collectors.joining("; "))
            .replaceAll("[^ -~]", "?");
    ObjectNode meta =
        file.putObject("meta")
            .putNull("name")
            .put("description", description)
            .put("createdFromSafeAddress", Keys.toChecksumAddress(safe));
    ArrayNode calls = file.putArray("transactions");
    for (TransactionRecord one : batch) {
      calls
          .addObject()
          .put("to", Keys.toChecksumAddress(one.signed().get("to")))
          .put("value", one.signed().get("value"))
          .put("data", one.signed().get("data"));
    }
    meta.put("checksum", Hash.sha3String(checksumText(file))).put("name", "Mallard " + name);
    return Bytes.wrap(JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(file));
  }

  /** Returns the form that the Transaction Builder hashes, for a batch whose name is null. */
  private static String checksumText(JsonNode node) {
    if (node.isArray()) {
      return node.valueStream()
          .map(SafeExport::checksumText)
          .collect(Collectors.joining(",", "[", "]"));
    }
    if (!node.isObject()) {
      return node.toString();
    }
    List<String> names = node.propertyNames().stream().sorted().toList();
    return names.stream()
        .map(name -> checksumText(node.get(name)) + ",")
        .collect(Collectors.joining("", "{" + JSON.writeValueAsString(names), "}"));
  }

  @Override
  public List<String> instructions(Path file, List<TransactionRecord> batch) {
    return List.of(
        "Load it into the Transaction Builder of the Safe "
            + Keys.toChecksumAddress(safe().address())
            + " on "
            + chainLabel(port.chain().chainId())
            + ", and propose it once.");
  }

  private static SafeContract.Call call(SignedTransaction stored) {
    return new SafeContract.Call(
        Bytes.fromHexString(stored.get("to")),
        new BigInteger(stored.get("value")),
        Bytes.fromHexString(stored.get("data")));
  }
}
