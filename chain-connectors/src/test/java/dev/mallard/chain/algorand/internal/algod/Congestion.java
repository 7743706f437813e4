package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Makes a real algod's pool demand a fee for each byte. */
public final class Congestion {
  private static final int BLOCK_BYTES = 32_768;

  private Congestion() {}

  /**
   * Starts an algod with small blocks.
   *
   * @param factor by how much the price rises or falls in a block; with 1 it stays at 1 once set
   */
  public static DevAlgod startAlgod(Path folder, int factor) throws IOException {
    return DevAlgod.start(folder, false, data -> configure(data, factor));
  }

  /** Floods a pool with the factor 1 until its price is permanent. */
  public static void cause(DevAlgod algod, Signer payer) throws IOException {
    Algod client = algod.client();
    for (int attempt = 0; client.transactionParams().feePerByte() == 0; attempt++) {
      assertTrue(attempt < 5, "the pool does not become congested");
      flood(client, payer);
      // The pool computes the price that it reports when a group arrives.
      algod.makeBlock();
    }
  }

  /** Fills the pool with several blocks of payments, and waits until it is empty. */
  public static void flood(Algod client, Signer payer) throws IOException {
    for (int group = 0; group < 8; group++) {
      client.send(payments(client, payer, group));
    }
    client.sendAndWait(payments(client, payer, 8));
  }

  /** Returns the parameters that a pool with the given price would report. */
  public static TransactionParams params(Algod algod, long feePerByte) throws IOException {
    TransactionParams usual = algod.transactionParams();
    return new TransactionParams(
        usual.genesisId(),
        usual.genesisHash(),
        usual.minFee(),
        feePerByte,
        usual.firstValid(),
        usual.lastValid());
  }

  private static SignedGroup payments(Algod client, Signer payer, int group) throws IOException {
    Bytes note = Bytes.repeat((byte) group, 1_000);
    List<Transaction> payments =
        IntStream.range(0, 12)
            .mapToObj(
                i -> Transaction.pay(payer, payer.address(), i).withNote(note).withFee(200_000))
            .toList();
    return new Group(payments, client.transactionParams()).sign();
  }

  private static void configure(Path data, int factor) throws IOException {
    JsonMapper json = new JsonMapper();
    Path consensus = data.resolve("consensus.json");
    DevAlgod.goal(consensus, "protocols");
    JsonNode versions = json.readTree(consensus);
    versions.forEach(version -> ((ObjectNode) version).put("MaxTxnBytesPerBlock", BLOCK_BYTES));
    json.writeValue(consensus, versions);
    ObjectNode config = (ObjectNode) json.readTree(data.resolve("config.json"));
    json.writeValue(
        data.resolve("config.json"), config.put("TxPoolExponentialIncreaseFactor", factor));
  }
}
