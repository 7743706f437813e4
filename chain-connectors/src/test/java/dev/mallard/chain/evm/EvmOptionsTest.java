package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that invalid options are rejected, and that the error messages do not reveal credentials.
 */
final class EvmOptionsTest {
  private static EvmOptions options(List<URI> urls, Optional<URI> webSocket) {
    return new EvmOptions(
        new RsmId(1),
        urls,
        webSocket,
        TestBridge.OTHER_ADDRESS,
        TestBridge.OTHER_ADDRESS,
        TestBridge.OTHER_ADDRESS,
        Optional.empty(),
        0,
        Duration.ofSeconds(60),
        RpcLimits.DEFAULT,
        FeeOptions.DEFAULT);
  }

  private static String refusal(String url) {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> options(List.of(URI.create(url)), Optional.empty()));
    return String.valueOf(e.getMessage());
  }

  @Test
  void unsupportedUrlsAreRejectedWithoutRevealingCredentials() {
    assertFalse(refusal("ftp://user:secret@host/key").contains("secret"));
    assertTrue(refusal("ws://host").contains("http:// or https://"));
    assertTrue(refusal("http:///path").contains("host"));
    URI http = URI.create("http://host");
    assertThrows(IllegalArgumentException.class, () -> options(List.of(http), Optional.of(http)));
    assertThrows(IllegalArgumentException.class, () -> options(List.of(), Optional.empty()));
    List<URI> many = Collections.nCopies(EvmOptions.RPC_URLS_MAX + 1, http);
    assertThrows(IllegalArgumentException.class, () -> options(many, Optional.empty()));
  }

  @Test
  void limitsThatContradictEachOtherAreRefused() {
    Duration second = Duration.ofSeconds(1);
    assertThrows(
        IllegalArgumentException.class,
        () -> new RpcLimits(second, second.dividedBy(2), 1 << 20, second, second, 1));
    assertThrows(
        IllegalArgumentException.class,
        () -> new RpcLimits(second, second, 1 << 20, second, second.dividedBy(2), 1));
    assertThrows(
        IllegalArgumentException.class,
        () -> new RpcLimits(second, second, 100, second, second, 1));
    assertThrows(
        IllegalArgumentException.class,
        () -> new FeeOptions(BigInteger.TWO, BigInteger.ONE, BigInteger.TEN, 1, 1_000_000));
    assertThrows(
        IllegalArgumentException.class,
        () -> new FeeOptions(BigInteger.ONE, BigInteger.TWO, BigInteger.TEN, 0, 1_000_000));
  }

  @Test
  void theLowestTipMayNotExceedTheHighestFee() {
    ChainProfile tip = ChainProfile.NONE.with(ProfileKey.TIP_WEI_MIN, 10);
    assertEquals(BigInteger.TEN, tip.with(ProfileKey.FEE_WEI_MAX, 10).fees(1 << 20).feePerGasMax());
    assertTrue(ChainProfile.NONE.with(ProfileKey.FEE_WEI_MAX, 0).has(ProfileKey.FEE_WEI_MAX));
    assertEquals(
        "keep tip-wei-min at or below fee-wei-max",
        assertThrows(IllegalArgumentException.class, () -> tip.with(ProfileKey.FEE_WEI_MAX, 9))
            .getMessage());
  }
}
