package dev.mallard.chain.algorand.internal.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * Compares our encodings with those of Algorand's JavaScript SDK. {@code -Dmallard.seed} selects
 * other cases.
 */
final class SdkEncodingsTest {
  private static final long SEED = Seeds.one(1);
  private static final int CASES = 100;
  private static final JsonMapper JSON = new JsonMapper();

  private final RandomGroups random = new RandomGroups(SEED);
  private final ArrayNode cases = JSON.createArrayNode();

  @TempDir private Path folder;

  @Test
  void groupsHaveTheSdksSendersIdsAndSignedBytes() throws Exception {
    List<Group> groups = new ArrayList<>();
    for (int i = 0; i < CASES; i++) {
      groups.add(random.group(cases.addObject()));
    }
    JsonNode results = runSdk();
    for (int i = 0; i < CASES; i++) {
      String where = "seed " + SEED + ", case " + i;
      JsonNode expected = results.get(i);
      SignedGroup signed = groups.get(i).sign();
      assertEquals(
          texts(expected.get("senders")),
          groups.get(i).transactions().stream()
              .map(each -> each.sender().address().toString())
              .toList(),
          where);
      assertEquals(
          texts(expected.get("ids")),
          signed.ids().stream().map(TransactionId::toString).toList(),
          where);
      assertEquals(
          texts(expected.get("ids")).stream().map(TransactionId::parse).toList(),
          signed.ids(),
          where);
      assertEquals(expected.get("signed").stringValue(), signed.encoded().toHexString(), where);
    }
  }

  @Test
  void addressesHaveTheSdksTextAndNoOther() throws Exception {
    for (int i = 0; i < CASES; i++) {
      cases
          .addObject()
          .put("publicKey", (i == 0 ? Bytes32.ZERO : random.hash()).toHexString())
          .put("application", Long.toUnsignedString(random.number()));
    }
    JsonNode results = runSdk();
    for (int i = 0; i < CASES; i++) {
      String where = "seed " + SEED + ", case " + i;
      Address address =
          new Address(Bytes32.fromHexString(cases.get(i).get("publicKey").stringValue()));
      long application = Long.parseUnsignedLong(cases.get(i).get("application").stringValue());
      String text = results.get(i).get("text").stringValue();
      assertEquals(text, address.toString(), where);
      assertEquals(address, Address.parse(text), where);
      assertEquals(
          results.get(i).get("ofApplication").stringValue(),
          Address.ofApplication(application).toString(),
          where);

      char[] typo = text.toCharArray();
      typo[i % typo.length] = typo[i % typo.length] == 'A' ? 'B' : 'A';
      for (String wrong :
          List.of(new String(typo), text.substring(1), text + "=", text.toLowerCase(Locale.ROOT))) {
        assertThrows(IllegalArgumentException.class, () -> Address.parse(wrong), wrong);
      }
    }
  }

  private JsonNode runSdk() throws IOException, InterruptedException {
    Path input = folder.resolve("cases.json");
    Path output = folder.resolve("results.json");
    Path log = folder.resolve("node.log");
    JSON.writeValue(input, cases);
    Process node =
        new ProcessBuilder(
                "node",
                "src/test/resources/algorand/sdk-encodings.cjs",
                input.toString(),
                output.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertTrue(node.waitFor(Duration.ofMinutes(5)), "the SDK has not finished");
      assertEquals(0, node.exitValue(), Files.readString(log));
    } finally {
      node.destroyForcibly();
    }
    return JSON.readTree(output);
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::stringValue).toList();
  }
}
