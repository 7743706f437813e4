package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.Sign;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Signs a test account's transactions ahead of time, and submits them in JSON-RPC batches, so that
 * a load generator takes little CPU time from what it measures.
 */
public final class TransactionFeed {
  private static final int BATCH = 100;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;
  private static final int SCALAR_BYTES = 32;
  private static final int V_EVEN = 27;

  private final long chainId;
  private final HttpEndpoint rpc;
  private final BridgeKey key;
  private long nonce;

  /** Creates a feed that starts at the next nonce of the test account with the given index. */
  public TransactionFeed(NetworkState.Side side, int account) throws IOException {
    this.chainId = side.chainId();
    this.rpc = new HttpEndpoint(URI.create(side.rpcUrl()), TIMEOUT, RESPONSE_BYTES_MAX);
    this.key = ValidatorKeys.ofTestAccount(account).bridge();
    try (ChainClient client = side.client()) {
      this.nonce = client.nonce(key.address().toHex()).longValueExact();
    }
  }

  /** Signs the account's next transaction at a fixed price per gas, and returns it in hex. */
  public String sign(TransactionTemplate call, long feeWei) {
    BigInteger fee = BigInteger.valueOf(feeWei);
    RawTransaction unsigned =
        RawTransaction.createTransaction(
            chainId,
            BigInteger.valueOf(nonce++),
            BigInteger.valueOf(call.gas()),
            call.to(),
            call.value(),
            call.data(),
            fee,
            fee);
    // The top bit of a compact signature's s is the parity (EIP-2098).
    Bytes compact = key.sign(TransactionEncoder.encode(unsigned)).compact();
    byte[] s = compact.slice(SCALAR_BYTES).toArray();
    byte v = (byte) (s[0] < 0 ? V_EVEN + 1 : V_EVEN);
    s[0] &= Byte.MAX_VALUE;
    byte[] r = compact.slice(0, SCALAR_BYTES).toArray();
    return Numeric.toHexString(
        TransactionEncoder.encode(unsigned, new Sign.SignatureData(v, r, s)));
  }

  /**
   * Submits signed transactions without waiting for a block.
   *
   * @throws IOException if the chain refuses one
   */
  public void submit(List<String> signed) throws IOException {
    for (int first = 0; first < signed.size(); first += BATCH) {
      StringJoiner batch = new StringJoiner(",", "[", "]");
      for (int i = first; i < Math.min(signed.size(), first + BATCH); i++) {
        batch.add(
            "{\"jsonrpc\":\"2.0\",\"method\":\"eth_sendRawTransaction\",\"id\":"
                + i
                + ",\"params\":[\""
                + signed.get(i)
                + "\"]}");
      }
      byte[] response = rpc.post(batch.toString().getBytes(StandardCharsets.US_ASCII));
      JsonNode error = JsonMapper.shared().readTree(response).findPath("error");
      if (!error.isMissingNode()) {
        throw new IOException(
            "chain " + chainId + " refused a transaction: " + error.path("message").asString(""));
      }
    }
  }
}
