package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.SetupChain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no option of {@code deploy} is misparsed, ignored, or published by accident. */
final class DeployOptionsTest {
  private static final String GUARDIAN = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--guardian=0x5aaeb6053f3e94c9b9a09f33669435e7ef1beae|39 digits",
        "--token=0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee|checksum",
        "--bond-min=1.0000000000000000001|only 18 decimals",
        "--bond-min=1,5|comma",
        "--public-rpc=https://user:secret@host|cannot hold a user or password",
        "--explorer=host/secret|does not begin with"
      })
  void aTypoIsAUsageError(String option, String cause) {
    String[] command = {"deploy", "--rpc=http://127.0.0.1:1", "--out=none.toml", option};
    mallard(command).expect(2, cause);
    mallard(command).omits("secret");
  }

  @Test
  @Tag("system")
  void aSecondRunHonoursOrRefusesEachOption(@TempDir Path folder) throws Exception {
    try (SetupChain chain = new SetupChain(folder, 31_470, 0)) {
      String[] first =
          chain.deployCommand("--guardian=" + GUARDIAN, "--bond-min=2.5", "--name=One");
      String publicUrl = first[1].substring("--rpc=".length());
      first[1] = first[1].replace("//", "//user:hunter2@");
      String output = mallard(first).succeeds().text();
      assertContains(
          output,
          "guardian is " + GUARDIAN,
          "at least 2.5 native tokens each",
          "trusting period is 30");
      assertFalse((output + Files.readString(chain.path)).contains("hunter2"));
      assertEquals(publicUrl, chain.file().publicRpc().toString());
      assertEquals("user:hunter2", chain.file().rpc().getUserInfo());

      mallard(chain.deployCommand("--bond-min=3")).fails("minimum bond of 2.5");
      mallard(chain.deployCommand("--guardian=0x" + "11".repeat(20))).fails("with the guardian");

      BridgeAddress token = BridgeAddress.fromHex("0x" + "55".repeat(20));
      mallard(chain.deployCommand("--token=" + token, "--native-symbol=ONE")).succeeds();
      assertEquals(List.of(token), chain.file().tokens());
      assertEquals("One", chain.file().name());
      assertEquals("ONE", chain.file().listing().nativeSymbol().orElseThrow());
    }
  }
}
