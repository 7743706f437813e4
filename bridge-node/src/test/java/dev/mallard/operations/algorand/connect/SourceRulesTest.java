package dev.mallard.operations.algorand.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.flow.connect.FakeChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * Tests which source chains may not be connected to Algorand, and how many pages the Inbox gets for
 * an accepted source ([AVM-3]). A page is a storage box for 64 entries that await execution.
 */
final class SourceRulesTest {
  private final FakeChain source = new FakeChain(101);
  private final FakeChain algorand = new FakeChain(102);

  @Test
  void version1ContractsAreRefused() throws IOException {
    source.hasOpening = false;
    assertFound(Severity.ERROR, "version 1 contracts");
  }

  @Test
  void aRegistryMayHave126Places() throws IOException {
    source.validatorsMax = 126;
    assertEquals(List.of(), SourceRules.check(source.view(), algorand.view()));
    source.validatorsMax = 127;
    assertFound(Severity.ERROR, "allows 127 validators");
  }

  @Test
  void freeMessagesAreRefusedWhereOnlyFeesBoundTheBacklog() throws IOException {
    source.price = Optional.of(BigInteger.ZERO);
    assertFound(Severity.WARNING, "messages are free");
    source.backlog = new SourceLimits.Backlog(1, true, 1);
    assertFound(Severity.ERROR, "do not bound their backlog");
  }

  @Test
  void theStreamMustNameTheOutbox() throws IOException {
    source.opening =
        Optional.of(new Opening(BigInteger.ONE, BridgeAddress.ZERO, BridgeAddress.ZERO));
    assertFound(Severity.ERROR, "without Algorand's Outbox");
  }

  @Test
  void anEvmOutboxMustNotLookLikeAnApplication() throws IOException {
    source.outbox = BridgeAddress.fromHex("0x" + "00".repeat(12) + "ff".repeat(8));
    assertFound(Severity.ERROR, "begins with 12 zero bytes");
  }

  @Test
  void theFirstSetMustNotHaveExpired() throws IOException {
    source.epoch = 1;
    algorand.now = FakeChain.TRUSTING_SECONDS;
    assertFound(Severity.ERROR, "of epoch 1, has expired");
    source.epoch = 2;
    assertEquals(List.of(), SourceRules.check(source.view(), algorand.view()));
  }

  @Test
  void aShorterTrustingPeriodNeedsMorePages() throws IOException {
    assertEquals(16, pages(300, Duration.ofDays(7)));
    assertEquals(63, pages(1_550, Duration.ofDays(7)));
    assertEquals(37, pages(300, Duration.ofDays(1)));
    assertThrows(IOException.class, () -> pages(300, Duration.ofHours(12)));
  }

  private long pages(long windowRounds, Duration toArrive) throws IOException {
    source.backlog = new SourceLimits.Backlog(87_000, false, toArrive.toSeconds());
    RegistryRules rules = new RegistryRules(1, 1, 1, 1, 2, 1, 0, 0);
    return SourceRules.pages(
        source.limitsTo(algorand.id()),
        new AppSettings(algorand.id(), new Address(Bytes32.ZERO), 0, windowRounds, rules));
  }

  private void assertFound(Severity severity, String text) throws IOException {
    List<Finding> findings = SourceRules.check(source.view(), algorand.view());
    assertEquals(List.of(severity), findings.stream().map(Finding::severity).toList());
    assertTrue(findings.getFirst().detail().contains(text), findings::toString);
  }
}
