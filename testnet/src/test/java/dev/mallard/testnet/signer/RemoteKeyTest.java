package dev.mallard.testnet.signer;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.config.KeyLocation;
import dev.mallard.keys.RemoteKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
final class RemoteKeyTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final byte[] TEXT = {1, 2, 3};

  private final SignatureScheme scheme = SignatureSchemes.fastest();

  @SuppressWarnings("NullAway.Init")
  private FakeSigner signer;

  @BeforeEach
  void start() throws IOException {
    signer = new FakeSigner(Wallet.testKey(0), 0);
  }

  @AfterEach
  void stop() {
    signer.close();
  }

  private RemoteKey key(URI url, Duration timeout) {
    return new KeyLocation.Signer(url, Bytes.fromHexString(signer.publicKey()))
        .open(scheme, timeout);
  }

  private static String refusal(RemoteKey key) {
    return String.valueOf(
        assertThrows(SignerUnavailableException.class, () -> key.sign(TEXT)).getMessage());
  }

  @Test
  void signsTheDigestThatPeersAndContractsVerify() {
    RemoteKey key = key(signer.url(), TIMEOUT);
    StreamId stream = new StreamId(new RsmId(1), new RsmId(2));
    AckDigest acks = new AckDigest(stream.source());
    for (long cumulative = 0; cumulative < 20; cumulative++) {
      // Twenty signatures are enough to include both values of the recovery id (v).
      assertEquals(
          Optional.of(key.address()),
          scheme.recover(
              acks.of(stream, Epoch.FIRST, cumulative),
              key.sign(acks.text(stream, Epoch.FIRST, cumulative))));
    }
    assertEquals(Accounts.address(0), key.address().toHex());
  }

  @Test
  void anUnreachableSignerIsReportedUntilItRecovers() throws IOException {
    int port = FreePorts.pick(1).getFirst();
    RemoteKey key = key(URI.create("http://127.0.0.1:" + port), TIMEOUT);
    assertEquals(Optional.empty(), key.failureReason());
    String refusal = refusal(key);
    assertContains(refusal, "127.0.0.1:" + port);
    assertEquals(Optional.of(refusal), key.failureReason());
    try (FakeSigner restarted = new FakeSigner(Wallet.testKey(0), port)) {
      key.probe();
      assertEquals(1, restarted.signatures());
      assertEquals(Optional.empty(), key.failureReason());
    }
  }

  @Test
  void aSlowSignerTimesOut() {
    signer.stall();
    String refusal = refusal(key(signer.url(), Duration.ofMillis(200)));
    assertContains(refusal, "no complete response within 200 ms");
  }

  @Test
  void aSignatureByAnotherKeyIsRejected() {
    signer.signWith(Wallet.testKey(1));
    String refusal = refusal(key(signer.url(), TIMEOUT));
    assertContains(refusal, "not by the key of 0xf39fd6e5");
  }

  @Test
  void aKeyUnknownToTheSignerIsReported() {
    Bytes other = Bytes.fromHexString(signer.publicKey()).not();
    String refusal = refusal(new KeyLocation.Signer(signer.url(), other).open(scheme, TIMEOUT));
    assertContains(refusal, "identity.signer-key");
  }
}
