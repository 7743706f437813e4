package dev.mallard.operations.evm.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.web3j.utils.Numeric;

final class CouncilCallTest {
  private static final Map<String, String> CODE =
      Map.of(
          "Inbox",
          Inbox.BINARY,
          "Outbox",
          Outbox.BINARY,
          "TokenBridge",
          TokenBridge.BINARY,
          "StakeRegistry",
          StakeRegistry.BINARY);

  private static String sampleArgument(String parameter) {
    if (parameter.startsWith("bool")) {
      return "true";
    }
    return parameter.startsWith("address")
        ? "0x00000000000000000000000000000000000000aa"
        : parameter.startsWith("string") ? "name" : "18";
  }

  /**
   * Every call that a council can propose must exist in its contract's bytecode. Otherwise a call
   * to a renamed function could be proposed and approved, and would revert only at execution.
   */
  @Test
  void everyCallExistsInItsContract() {
    for (CouncilCall call : CouncilCall.all()) {
      List<String> arguments =
          call.parameters().stream()
              .filter(parameter -> !parameter.startsWith("bytes"))
              .map(CouncilCallTest::sampleArgument)
              .toList();
      String data = call.encode(arguments, new byte[] {7});
      String selector = data.substring(2, 10);
      assertTrue(CODE.getOrDefault(call.contract(), "").contains(selector), call.usage());
      assertEquals(
          call.name() + " " + String.join(" ", arguments),
          CouncilCall.describe(call.contract(), Numeric.hexStringToByteArray(data)));
    }
  }

  @Test
  void invalidArgumentIsNamedInTheError() {
    CouncilCall price = CouncilCall.named("outbox.setprice").orElseThrow();
    assertRefused(price, "Outbox.setPrice CHAIN WEIPERGAS MESSAGEGAS", "7");
    assertRefused(
        price,
        "messageGas '4294967296' is not an unsigned integer of 32 bits",
        "7",
        "1",
        "4294967296");
    assertRefused(price, "chain '-7' is not an unsigned integer", "-7", "1", "1");
    assertEquals("0x11 0x22334455", CouncilCall.describe("0x11", new byte[] {34, 51, 68, 85}));
  }

  @Test
  void onlyATokenMayBeTheZeroAddress() {
    String zero = "0x" + "0".repeat(40);
    CouncilCall limit = CouncilCall.named("TokenBridge.setLimit").orElseThrow();
    String data = limit.encode(List.of("native", "7", "5", "1"), new byte[0]);
    assertEquals(
        "TokenBridge.setLimit " + zero + " 7 5 1",
        CouncilCall.describe("TokenBridge", Numeric.hexStringToByteArray(data)));
    assertRefused(CouncilCall.named("Inbox.setAdmin").orElseThrow(), "is not an address", zero);
    assertRefused(CouncilCall.named("Inbox.setPaused").orElseThrow(), "true or false", "7", "on");
  }

  @Test
  void eachVersionRejectsTheCallsItDoesNotSupport() {
    assertEquals(
        List.of(
            "Inbox.reanchor",
            "Outbox.announceReplacement",
            "Outbox.open",
            "Outbox.setBridge",
            "Outbox.withdrawReplacement",
            "StakeRegistry.admit",
            "TokenBridge.cancelRange"),
        refusedBy(ContractsVersion.UNVERSIONED, true));
    assertEquals(
        List.of(
            "Inbox.prolongPause",
            "Inbox.setAdmin",
            "Outbox.prolongPause",
            "Outbox.setAdmin",
            "TokenBridge.setAdmin"),
        refusedBy(ContractsVersion.CURRENT, true));
    assertEquals(
        List.of("Inbox.prolongPause", "Outbox.prolongPause"),
        refusedBy(ContractsVersion.CURRENT, false));
  }

  private static List<String> refusedBy(ContractsVersion version, boolean isByCouncil) {
    return CouncilCall.all().stream()
        .filter(call -> call.refusal(version, isByCouncil).isPresent())
        .map(CouncilCall::name)
        .toList();
  }

  /**
   * A proposal's text omits the validator set that the call carries, so decoding must return that
   * set for approvers to verify.
   */
  @Test
  void decodedCallExposesItsValidatorSet() {
    CouncilCall renew = CouncilCall.named("Inbox.renewTable").orElseThrow();
    byte[] forged = {3, 0, 0, 0, 0, 0, 0, 1, 4, 7};
    byte[] data = Numeric.hexStringToByteArray(renew.encode(List.of("1002"), forged));
    CouncilCall.Invocation invocation = CouncilCall.read("Inbox", data).orElseThrow();
    assertTrue(invocation.call().hasValidatorSet());
    assertEquals(List.of("1002"), invocation.arguments());
    assertEquals("0x03000000000000010407", invocation.table());
    assertEquals(260, invocation.epoch().intValueExact());
  }

  /**
   * One validator's malformed proposal must neither hide other proposals nor look like a different
   * call.
   */
  @Test
  void malformedCallIsShownAsHexAndControlCharactersAreMasked() {
    CouncilCall renew = CouncilCall.named("Inbox.renewTable").orElseThrow();
    String canonical = renew.encode(List.of("1002"), new byte[] {7});
    for (String data :
        List.of(canonical.substring(0, 60), canonical + "00", canonical.substring(0, 10))) {
      byte[] bytes = Numeric.hexStringToByteArray(data);
      assertEquals("Inbox " + data, CouncilCall.describe("Inbox", bytes));
    }
    CouncilCall token = CouncilCall.named("TokenBridge.registerWrapped").orElseThrow();
    String address = "0x00000000000000000000000000000000000000aa";
    String data = token.encode(List.of("7", address, "\u001b[2J\u202e", "T", "18"), new byte[0]);
    assertEquals(
        token.name() + " 7 " + address + " ?[2J? T 18",
        CouncilCall.describe("TokenBridge", Numeric.hexStringToByteArray(data)));
  }

  @Test
  void emptyOrMultiWordArgumentsAreQuoted() {
    CouncilCall token = CouncilCall.named("TokenBridge.registerWrapped").orElseThrow();
    String data = token.encode(List.of("7", "native", "", "USD \"T\" 6", "18"), new byte[0]);
    String text = CouncilCall.describe("TokenBridge", Numeric.hexStringToByteArray(data));
    assertTrue(text.endsWith("0 \"\" \"USD \\\"T\\\" 6\" 18"), text);
  }

  private static void assertRefused(CouncilCall call, String reason, String... arguments) {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class, () -> call.encode(List.of(arguments), new byte[0]));
    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
  }
}
