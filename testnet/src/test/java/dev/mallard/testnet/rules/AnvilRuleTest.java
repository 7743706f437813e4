package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the module's tests leave the start of anvil to the harness. */
final class AnvilRuleTest {
  private static final Pattern STARTS_ANVIL =
      Pattern.compile("new AnvilChain\\(|AnvilChain\\.binary|Anvil\\.start\\(|@foundry-rs");

  /** EvmBalancerTest tests the connector, on the contracts and the anvil of that module's tests. */
  private static final List<String> ALLOWED =
      List.of("AnvilRuleTest.java", "DevChain.java", "EvmBalancerTest.java");

  @Test
  void onlyTheHarnessStartsAnvil() throws IOException {
    List<String> starters = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SpecMapTest.ROOT.resolve("testnet/src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (STARTS_ANVIL.matcher(Files.readString(file)).find()) {
          starters.add(file.getFileName().toString());
        }
      }
    }
    assertEquals(ALLOWED, starters.stream().sorted().toList(), "start anvil with DevChain");
  }
}
