package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.chain.FullBlocks;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.web3j.abi.datatypes.Address;
import org.web3j.crypto.Hash;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.crypto.transaction.type.Transaction1559;
import org.web3j.protocol.core.methods.response.Transaction;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A development chain whose transactions a test can delay and list. */
public interface ObservedChain {
  int port();

  byte[] request(String path, byte[] body) throws IOException;

  /** Returns the signed transaction that a request sends, if any. */
  Optional<String> transactionIn(String path, byte[] body);

  void sendWithoutBlock(String path, byte[] body) throws IOException;

  void includePending() throws IOException;

  /** Raises the market's fees above those of the pending transaction. */
  default void raiseFees() {
    throw new UnsupportedOperationException("this chain has no replacements");
  }

  /** Returns the number of the newest block. */
  long head() throws IOException;

  /** Describes the transactions since the last call, without what depends on time or chance. */
  List<String> newTransactions() throws IOException;

  /** An anvil that mines each transaction at once. */
  final class Evm implements ObservedChain {
    private static final String TRANSFER = Hash.sha3String("Transfer(address,address,uint256)");
    private static final String TIP = "eth_maxPriorityFeePerGas";
    private static final Pattern SENT = Pattern.compile("eth_sendRawTransaction.*?(0x\\w+)");

    private final URI url;
    private final ChainClient client;
    private final HttpEndpoint http;

    /**
     * Stable names for contracts, in the order of their appearance. Addresses cannot be compared
     * between runs, because a run's empty transfers use up nonces and so shift them.
     */
    private final Map<String, String> names = new HashMap<>();

    /** The hashes of the transactions that a replacement must keep out of every block. */
    private final Set<String> underpriced = new HashSet<>();

    private String newestHash = "";
    private BigInteger newestTip = BigInteger.ZERO;

    /** The lowest tip to suggest, which is zero unless a pending transaction is underpriced. */
    private volatile BigInteger tipMin = BigInteger.ZERO;

    private long block;
    private volatile boolean hasReceipts = true;
    private BigInteger emptyNonce;
    private Sent last;

    private record Sent(String call, BigInteger nonce, String id) {}

    public Evm(URI url, ChainClient client) {
      this.url = url;
      this.client = client;
      this.http = new HttpEndpoint(url, Duration.ofMinutes(1), 1 << 24);
    }

    public ChainClient client() {
      return client;
    }

    @Override
    public long head() throws IOException {
      return client.latestBlock();
    }

    @Override
    public int port() {
      return url.getPort();
    }

    @Override
    public byte[] request(String path, byte[] body) throws IOException {
      String text = new String(body, StandardCharsets.UTF_8);
      if (!hasReceipts) {
        text = text.replaceAll("(eth_getTransaction(ByHash|Receipt).*?0x)\\w{8}", "$100000000");
      }
      return body.length == 0
          ? http.getOrThrow(path)
          : withRaisedTip(text, http.post(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void raiseFees() {
      underpriced.add(newestHash);
      tipMin = newestTip.add(BigInteger.ONE);
    }

    /**
     * Suggests a tip above that of the underpriced transaction. Anvil's own suggestion follows the
     * newest block, so it may have fallen since the command read it.
     */
    private byte[] withRaisedTip(String request, byte[] response) {
      if (tipMin.signum() == 0 || !request.contains(TIP)) {
        return response;
      }
      JsonMapper json = JsonMapper.shared();
      JsonNode results = json.readTree(response);
      for (JsonNode call : json.readTree(request).findParents("method")) {
        for (JsonNode result : results.findParents("result")) {
          if (call.get("method").asString().equals(TIP)
              && call.get("id").equals(result.get("id"))) {
            BigInteger tip = Numeric.decodeQuantity(result.get("result").asString()).max(tipMin);
            ((ObjectNode) result).put("result", Numeric.encodeQuantity(tip));
          }
        }
      }
      return json.writeValueAsBytes(results);
    }

    /** Responds from now on as if the index of transactions were pruned. */
    public void pruneReceipts() {
      hasReceipts = false;
    }

    @Override
    public Optional<String> transactionIn(String path, byte[] body) {
      return SENT.matcher(new String(body, StandardCharsets.UTF_8))
          .results()
          .findFirst()
          .map(match -> match.group(1))
          .map(raw -> {
            var sent = TransactionDecoder.decode(raw);
            newestHash = Hash.sha3(raw);
            newestTip =
                sent.getTransaction() instanceof Transaction1559 dynamic
                    ? dynamic.getMaxPriorityFeePerGas()
                    : BigInteger.ZERO;
            if (isEmpty(sent.getValue(), sent.getData())) {
              emptyNonce = sent.getNonce();
              return "a block on " + url;
            }
            // Two kinds of resend do not count as a new call: one with the same nonce and higher
            // fees, and one whose earlier nonce was used by the empty transfer that a command sends
            // before it repeats its checks.
            String call = sent.getTo() + " " + sent.getValue() + " " + sent.getData();
            boolean isSame =
                last != null
                    && last.call().equals(call)
                    && (last.nonce().equals(emptyNonce) || last.nonce().equals(sent.getNonce()));
            last = new Sent(call, sent.getNonce(), isSame ? last.id() : raw);
            return last.id();
          });
    }

    /** Lists the ERC-20 transfers, so that a wrong amount or recipient shows. */
    private List<String> tokenMoves(TransactionReceipt receipt) {
      return receipt.getLogs().stream()
          .filter(log -> log.getTopics().indexOf(TRANSFER) == 0)
          .map(log -> log.getData() + " to " + name(new Address(log.getTopics().get(2)).getValue()))
          .toList();
    }

    private String name(String contract) {
      return names.computeIfAbsent(contract, _ -> "contract " + names.size());
    }

    /**
     * Returns whether a transaction has neither value nor data. Any run may send such a
     * transaction, to make an idle chain produce a block with the current time.
     */
    private static boolean isEmpty(BigInteger value, String data) {
      return value.signum() == 0 && data.matches("(0x)?");
    }

    @Override
    public void sendWithoutBlock(String path, byte[] body) throws IOException {
      client.node().order("evm_setAutomine", false);
      request(path, body);
    }

    @Override
    public void includePending() throws IOException {
      tipMin = BigInteger.ZERO;
      client.node().order("anvil_mine", 1);
      client.node().order("evm_setAutomine", true);
    }

    @Override
    public List<String> newTransactions() throws IOException {
      List<String> found = new ArrayList<>();
      while (block < client.latestBlock()) {
        for (Object included : FullBlocks.read(client, ++block).getTransactions()) {
          Transaction sent = (Transaction) included;
          assertFalse(underpriced.contains(sent.getHash()), sent.getHash() + " was not replaced");
          if (isEmpty(sent.getValue(), sent.getInput())) {
            continue;
          }
          var receipt = client.receipt(sent.getHash()).orElseThrow();
          String contract = sent.getTo() == null ? receipt.getContractAddress() : sent.getTo();
          String selector = sent.getInput().substring(0, Math.min(10, sent.getInput().length()));
          found.add(
              (sent.getFrom()
                      + " calls "
                      + selector
                      + " of "
                      + (selector.equals("0x") && !names.containsKey(contract)
                          ? contract
                          : name(contract))
                      + " with "
                      + sent.getValue())
                  + (": status "
                      + receipt.getStatus()
                      + ", "
                      + receipt.getLogs().size()
                      + " events"
                      + tokenMoves(receipt)));
        }
      }
      return found;
    }
  }

  /**
   * An algod in development mode. It has no transaction pool, so this class holds a pending group
   * back, as if a relay node had not passed it on yet.
   */
  final class Algorand implements ObservedChain {
    private static final String SEND = "/v2/transactions";

    private final DevAlgod algod;
    private final HttpEndpoint http;
    private final int port;

    /** Numbers accounts and applications in the order of their appearance: some are random. */
    private final Map<Object, Integer> numbers = new HashMap<>();

    private byte[] pending = {};
    private volatile boolean rejectsNext;
    private long round;
    private volatile String hidden = "";

    public Algorand(DevAlgod algod) throws IOException {
      this.algod = algod;
      this.http = algod.http();
      this.port = algod.url().getPort();
    }

    /** Responds to the matching paths as if their data were pruned. */
    public void hide(String regex) {
      hidden = regex;
    }

    /** Rejects the next group, which stays pending as if another node had accepted it. */
    public void rejectNext() {
      rejectsNext = true;
    }

    @Override
    public long head() throws IOException {
      return algod.client().status().lastRound();
    }

    @Override
    public int port() {
      return port;
    }

    @Override
    public byte[] request(String path, byte[] body) throws IOException {
      if (path.matches(hidden)) {
        throw new HttpStatusException(404, "", "{\"message\":\"not found\"}");
      }
      if (rejectsNext && path.equals(SEND)) {
        rejectsNext = false;
        sendWithoutBlock(path, body);
        throw new HttpStatusException(400, "", "{\"message\":\"rejected\"}");
      }
      return body.length == 0 ? http.getOrThrow(path) : http.post(path, body);
    }

    @Override
    public Optional<String> transactionIn(String path, byte[] body) {
      return path.equals(SEND) ? Optional.of(HexFormat.of().formatHex(body)) : Optional.empty();
    }

    @Override
    public void sendWithoutBlock(String path, byte[] body) {
      pending = body.clone();
    }

    @Override
    public void includePending() throws IOException {
      request(SEND, pending);
    }

    @Override
    public List<String> newTransactions() throws IOException {
      List<String> found = new ArrayList<>();
      while (round < algod.client().status().lastRound()) {
        found.add(
            algod.client().block(++round).transactions().stream()
                .map(Block.Entry::transaction)
                .map(this::describe)
                .collect(Collectors.joining(", ", "group ", "")));
      }
      return found;
    }

    private String describe(ExecutedTransaction sent) {
      return (sent.type() + " from " + number(sent.sender()) + " to " + number(sent.receiver()))
          + (" calls " + sent.arguments().stream().limit(1).toList())
          + (" of " + number(sent.applicationId()))
          + (" with " + sent.amount() + ": " + sent.logs().size() + " logs");
    }

    private int number(Object party) {
      return numbers.computeIfAbsent(party, _ -> numbers.size());
    }
  }
}
