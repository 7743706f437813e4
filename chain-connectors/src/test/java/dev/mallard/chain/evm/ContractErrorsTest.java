package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.internal.rpc.NativeAmounts;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.RouteToken;
import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.CustomErrorEncoder;
import org.web3j.abi.datatypes.CustomError;
import org.web3j.crypto.Hash;

final class ContractErrorsTest {
  private static final String FORTY_TWO = "0".repeat(62) + "2a";

  private final ContractErrors errors = new ContractErrors();

  private String explain(String... data) {
    return errors.explain(HexFormat.of().parseHex(String.join("", data)));
  }

  private static String selector(CustomError error) {
    return CustomErrorEncoder.encode(error).substring(2, 10);
  }

  @Test
  void anExpiredSetIsExplainedForRetriesAndClaimsToo() {
    String text = explain(selector(Inbox.TABLEENDED_ERROR), FORTY_TWO);
    assertTrue(text.matches(".*1970-01-01T00:00:42Z.*retries and claims wait.*"), text);
  }

  @Test
  void everyErrorOfTheContractsHasItsName() throws IllegalAccessException {
    for (Class<?> contract :
        List.of(
            Inbox.class,
            Outbox.class,
            StakeRegistry.class,
            TokenBridge.class,
            BridgedToken.class,
            Council.class,
            Gateway.class,
            TokenRoute.class,
            RouteToken.class,
            GasPool.class,
            Migrator.class,
            CosmosStaking.class,
            SonicStake.class,
            QbftHeaderStake.class)) {
      for (var field : contract.getFields()) {
        if (field.getType() == CustomError.class && field.get(null) instanceof CustomError error) {
          assertEquals(error.getName(), errors.nameOf(HexFormat.of().parseHex(selector(error))));
        }
      }
    }
  }

  @Test
  void oneNativeTokenIsSingular() {
    BigInteger one = BigInteger.TEN.pow(18);
    assertEquals(
        "the fee of 0 native tokens is too low: it must be at least 1 native token",
        explain(
            selector(Outbox.FEETOOLOW_ERROR),
            "0".repeat(112),
            HexFormat.of().toHexDigits(one.longValueExact())));
    assertEquals(
        "it has 1 native token, and this may cost 2", NativeAmounts.shortfall(one, one.add(one)));
  }

  /**
   * Covers the errors that a user can encounter. A wallet decodes an error only if the called
   * contract's own ABI declares it. The test therefore takes the errors that the Outbox and the
   * tokens raise during a transfer from the generated {@code TokenBridge} class, and stops
   * compiling if the TokenBridge's ABI omits one.
   */
  @Test
  void everyUserFacingErrorHasAnExplanation() {
    for (CustomError error :
        List.of(
            TokenBridge.UNKNOWNPEER_ERROR,
            TokenBridge.ISPAUSED_ERROR,
            TokenBridge.GASLIMITOUTSIDE_ERROR,
            TokenBridge.VALUETOOLOW_ERROR,
            TokenBridge.NOTBETWEENHOMEANDHERE_ERROR,
            TokenBridge.RECIPIENTNOTALLOWED_ERROR,
            TokenBridge.UNKNOWNTOKEN_ERROR,
            TokenBridge.NOTHINGSENT_ERROR,
            TokenBridge.PAYMENTFAILED_ERROR,
            TokenBridge.CALLNOTTAKEN_ERROR,
            TokenBridge.CALLCANNOTWAIT_ERROR,
            TokenBridge.REFUNDTOMISSING_ERROR,
            StakeRegistry.OTHERSREGISTERED_ERROR,
            StakeRegistry.REGISTRATIONISCLOSED_ERROR,
            StakeRegistry.BONDTOOLOW_ERROR,
            StakeRegistry.ALREADYREGISTERED_ERROR,
            StakeRegistry.COINSNOTTAKEN_ERROR,
            StakeRegistry.BARRED_ERROR,
            StakeRegistry.ONLYOWNER_ERROR,
            StakeRegistry.NOTLISTED_ERROR,
            StakeRegistry.WRONGKEYPROOF_ERROR,
            StakeRegistry.ASLEEP_ERROR,
            StakeRegistry.BONDNOTFREE_ERROR,
            StakeRegistry.UNKNOWNEPOCH_ERROR,
            StakeRegistry.EPOCHTOOYOUNG_ERROR,
            StakeRegistry.NOTHINGCHANGED_ERROR,
            StakeRegistry.NOTENOUGHAWAKE_ERROR,
            TokenBridge.SAFEERC20FAILEDOPERATION_ERROR,
            TokenBridge.ERC20INSUFFICIENTBALANCE_ERROR,
            TokenBridge.ERC20INSUFFICIENTALLOWANCE_ERROR,
            TokenBridge.PAYLOADTOOLONG_ERROR,
            TokenBridge.DEADLINEOUTSIDE_ERROR,
            TokenBridge.UNKNOWNDESTINATION_ERROR,
            TokenBridge.NOPRICE_ERROR,
            TokenBridge.BACKLOGTOOLARGE_ERROR,
            Outbox.FEETOOLOW_ERROR,
            Outbox.FLAGSNOTALLOWED_ERROR,
            Inbox.ANSWERTOOLONG_ERROR,
            Inbox.DEADLINEPASSED_ERROR,
            Inbox.NOTKEPT_ERROR,
            Inbox.CANNOTBECALLED_ERROR,
            Inbox.UNWINDING_ERROR,
            Inbox.WRONGANCHOR_ERROR,
            Inbox.ENTRYISVOID_ERROR,
            Inbox.PAYOUTCANCELLED_ERROR,
            Inbox.PAUSEISBOUNDED_ERROR,
            Inbox.SOURCEEXISTS_ERROR,
            Outbox.CANNOTOPEN_ERROR,
            Outbox.NOTICERUNS_ERROR,
            Outbox.NOTICELAPSED_ERROR,
            TokenBridge.ALREADYANSWERED_ERROR,
            Inbox.INSIDEDELIVERY_ERROR,
            Council.INSIDEDELIVERY_ERROR,
            Inbox.UNKNOWNSYSTEMENTRY_ERROR,
            Gateway.REMOTESETEXPIRED_ERROR,
            Gateway.OWNSETEXPIRED_ERROR,
            Outbox.NOTANNOUNCED_ERROR,
            Outbox.ALREADYANNOUNCED_ERROR,
            Outbox.NOSUCHCLAIM_ERROR,
            Outbox.NOTPROVEN_ERROR,
            TokenBridge.REMOTESETEXPIRED_ERROR,
            TokenBridge.OWNSETEXPIRED_ERROR,
            TokenBridge.REENTERED_ERROR,
            TokenBridge.REPLACEMENTPENDING_ERROR,
            TokenBridge.PAYOUTVOID_ERROR,
            StakeRegistry.BONDTOOFAST_ERROR,
            StakeRegistry.NOTADMITTED_ERROR,
            StakeRegistry.BELOWSTAKEFLOOR_ERROR,
            Inbox.NOREASONGIVEN_ERROR)) {
      String sentence = explain(selector(error));
      assertTrue(sentence.contains(" "), error.getName() + ": " + sentence);
      assertFalse(sentence.contains("unknown custom error"), error.getName());
    }
  }

  @Test
  void errorArgumentsAreShownIfPresent() {
    String refused = selector(TokenBridge.PAYMENTFAILED_ERROR);
    String account = "ab".repeat(20);
    assertTrue(explain(refused, "0".repeat(24), account).startsWith("0x" + account + " does not"));
    String low = selector(TokenBridge.VALUETOOLOW_ERROR);
    assertEquals(
        "the value of 1.5 ETH does not cover the amount of 0.000000000000000042 ETH and the fee of ? ETH",
        errors.explain(
            HexFormat.of().parseHex(low + "0".repeat(48) + "14d1120d7b160000" + FORTY_TWO + "00"),
            "ETH"));
    String held = selector(StakeRegistry.BONDNOTFREE_ERROR);
    assertEquals("the bond is locked until 1970-01-01T00:00:42Z", explain(held, FORTY_TWO));
    assertEquals(
        "the bond is locked until a time that is not known yet", explain(held, "f".repeat(64)));
  }

  @Test
  void aMissingRoleIsNamed() {
    String account = "ab".repeat(20);
    assertEquals(
        "0x" + account + " lacks the role 0x" + FORTY_TWO + " in the contract that it calls",
        explain("e2517d3f", "0".repeat(24), account, FORTY_TWO));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AccessManagedUnauthorized(address)",
        "OwnableUnauthorizedAccount(address)",
        "Unauthorized()",
        "EnforcedPause()",
        "ERC20ExceededCap(uint256,uint256)",
        "ERC20InvalidApprover(address)",
        "ERC20InvalidReceiver(address)",
        "ERC20InvalidSender(address)",
        "ERC20InvalidSpender(address)",
        "IXERC20_NotHighEnoughLimits()",
        "IXERC20_LimitsTooHigh()",
        "IXERC20_NotFactory()",
        "NoReasonGiven()"
      })
  void commonTokenErrorsAreExplainedWithoutBlamingTheRecipient(String signature) {
    String selector = Hash.sha3String(signature).substring(2, 10);
    assertEquals(
        signature.substring(0, signature.indexOf('(')),
        errors.nameOf(HexFormat.of().parseHex(selector)));
    String sentence = explain(selector, FORTY_TWO, FORTY_TWO);
    assertTrue(sentence.contains(" "), sentence);
    assertFalse(sentence.contains("recipient"), sentence);
  }

  /** A recipient chooses its revert reason freely, and the text ends up in terminals and logs. */
  @Test
  void untrustedRevertTextIsTruncatedAndPrintable() {
    String text = "08c379a0" + "0".repeat(62) + "20";
    assertEquals(
        "the contract reverted with: no?[1m",
        explain(text, "0".repeat(63) + "6", "6e6f1b5b316d", "ffff"));
    assertEquals(228, explain(text, "f".repeat(64), "41".repeat(5000)).length());
    assertEquals("the contract reverted with: ?", explain(text));
    assertEquals("no reason was given", explain("0102"));
    assertEquals(
        "the contract reverted with the unknown custom error 0x01020304", explain("01020304"));
  }
}
