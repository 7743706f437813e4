package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.PlaceholderSigner;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class ProtectionTest {
  private static final StakeTable BFT_SET = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable CFT_SET = Tables.cft(1, 1, 1, 1);

  @Test
  void byzantineFaultModelRequiresSignatures() {
    Protection.SIGNED.requireFor(BFT_SET);
    for (Protection trusting : new Protection[] {Protection.ENCRYPTED, Protection.PLAIN}) {
      trusting.requireFor(CFT_SET);
      String message =
          assertThrows(IllegalArgumentException.class, () -> trusting.requireFor(BFT_SET))
              .getMessage();
      assertTrue(String.valueOf(message).contains("use SIGNED"), message);
    }
  }

  @Test
  void eachLevelAnnouncesADifferentDomain() {
    Set<BridgeAddress> inboxes =
        Stream.of(Protection.values())
            .map(each -> each.handshakeDomain(SigningDomain.ofLedger(new RsmId(1))).inbox())
            .collect(Collectors.toSet());
    assertEquals(Protection.values().length, inboxes.size());
  }

  @Test
  void unverifiedRecoveryAcceptsPlaceholdersButNotSignatures() {
    BridgeAddress claimant = CFT_SET.keyOf(2);
    Signature claim = new PlaceholderSigner(claimant).sign(new byte[] {1});
    assertEquals(
        Optional.of(claimant), PlaceholderSigner.UNVERIFIED_RECOVERY.recover(Hash32.ZERO, claim));
    Signature signature = new Signature(Bytes.repeat((byte) 7, Signature.BYTES));
    assertEquals(
        Optional.empty(), PlaceholderSigner.UNVERIFIED_RECOVERY.recover(Hash32.ZERO, signature));
  }
}
