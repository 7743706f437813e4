package dev.mallard.testnet.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.cometbft.CometStatus;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.internal.rpc.NewHeads;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.http.CaFile;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.KeyLocation;
import dev.mallard.fixture.ScriptedServer.Exchange;
import dev.mallard.operations.family.chain.ChainFileUrl;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;

/**
 * The users of the HTTP transport, each with one typical request and its valid response. The reader
 * of etcd's metrics, {@code MemberMetrics}, is left out: it reports no failure, and uses neither a
 * proxy nor the RPCs' CAs.
 */
enum Client {
  EVM_COMMAND,
  EVM_NODE,
  WEB_SOCKET,
  ALGOD,
  COMETBFT,
  SIGNER,
  DOWNLOAD,
  REST;

  private static final int TEXT_FRAME = 0x81;
  private static final int BYTES_MAX = 1 << 20;
  private static final ECKeyPair KEY = ECKeyPair.create(BigInteger.TEN);

  /**
   * Sends the request, and checks the result.
   *
   * @param timeout the deadline, except for downloads, which have a fixed one
   * @param signerCa the CA that the signer's client trusts; the others trust the RPCs' CAs
   */
  void call(URI url, Duration timeout, Optional<CaFile> signerCa) throws IOException {
    switch (this) {
      case EVM_COMMAND -> assertEquals(7, new EvmNode(url, timeout, BYTES_MAX).blockNumber());
      case EVM_NODE -> callAsNode(url, timeout);
      case WEB_SOCKET -> {
        URI socketUrl = URI.create(url.toString().replaceFirst("http", "ws"));
        assertEquals("7", NewHeads.firstNotification(socketUrl, limits(timeout)));
      }
      case ALGOD -> assertEquals(7, new Algod(url, "", timeout).status().lastRound());
      case COMETBFT -> assertEquals(7, CometStatus.height(url, timeout));
      case SIGNER -> {
        Bytes publicKey = Bytes.wrap(Numeric.toBytesPadded(KEY.getPublicKey(), 64));
        new KeyLocation.Signer(url, publicKey, signerCa)
            .open(SignatureSchemes.fastest(), timeout)
            .probe();
      }
      case DOWNLOAD -> {
        Fingerprint expected = Fingerprint.of("7".getBytes(US_ASCII));
        assertEquals(1, new ChainFileUrl(url, Optional.empty()).download(expected).length);
      }
      case REST -> {
        if (!new NodeApi(url.toString(), timeout).read("/v1/status").toString().equals("7")) {
          throw new IOException("the node sent another document");
        }
      }
    }
  }

  private static RpcLimits limits(Duration timeout) {
    return new RpcLimits(timeout, timeout, BYTES_MAX, timeout, timeout, 1);
  }

  private static void callAsNode(URI url, Duration timeout) throws IOException {
    RpcLimits limits = limits(timeout);
    try (RpcEnvironment environment = RpcEnvironment.system(limits)) {
      RpcEndpoint node =
          RpcEndpoint.ofNode(url, new RsmId(7), environment, limits, ChainProfile.NONE);
      assertEquals(7, node.send(RpcCall.chainId()).object("the chain id").asNumber());
    }
  }

  String validBody(Exchange request) {
    return switch (this) {
      case EVM_COMMAND, EVM_NODE -> "{\"result\":\"0x7\"}";
      case WEB_SOCKET, DOWNLOAD, REST -> "7";
      case ALGOD ->
          "{\"last-round\":7,\"last-version\":\"v\",\"time-since-last-round\":0,\"catchup-time\":0}";
      case COMETBFT -> "{\"result\":{\"sync_info\":{\"latest_block_height\":\"7\"}}}";
      case SIGNER -> {
        byte[] data =
            Numeric.hexStringToByteArray(new JsonObject(request.body()).getString("data"));
        Sign.SignatureData signed = Sign.signMessage(data, KEY, true);
        yield Bytes.wrap(
                Bytes.wrap(signed.getR()), Bytes.wrap(signed.getS()), Bytes.wrap(signed.getV()))
            .toHexString();
      }
    };
  }

  void serve(Exchange request) throws IOException {
    if (this == WEB_SOCKET) {
      request.acceptWebSocket();
      request.writeFrame(TEXT_FRAME, "{\"result\":\"0x1\"}");
      request.writeFrame(TEXT_FRAME, validBody(request));
      request.stall();
    } else {
      request.respond(200, validBody(request));
    }
  }
}
