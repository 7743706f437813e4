package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the ranges in node.example.toml with those that a node of an EVM chain enforces. */
final class ExampleRangesTest {
  private static final Pattern RANGE = Pattern.compile("\\b\\d+ to \\d+\\b");

  @Test
  void everyStatedRangeIsTheEnforcedOne(@TempDir Path folder) throws IOException {
    ConfigFolder example = new ConfigFolder(folder);
    Map<String, String> stated = new TreeMap<>();
    Map<String, String> enforced = new TreeMap<>();
    for (String key : ConfigFile.keys()) {
      Matcher documented = RANGE.matcher(commentOf(key));
      if (documented.find()) {
        String errors = ConfigFolder.errors(example.read(Map.of(), Map.of(key, "-1"))).toString();
        Matcher remedy = RANGE.matcher(errors);
        // If a key does not apply to the example's kind of chain, its error states no range, so
        // there is nothing to compare.
        if (remedy.find()) {
          stated.put(key, documented.group());
          enforced.put(key, remedy.group());
        }
      }
    }
    assertFalse(enforced.isEmpty());
    assertEquals(enforced, stated);
  }

  /** Returns the comment above a numeric key as one line, or "" for any other key. */
  private static String commentOf(String key) {
    String name = key.substring(key.indexOf('.') + 1);
    Matcher setting =
        Pattern.compile("(?m)((?:^# (?![a-z-]+ = ).*\n)+)(?:# )?" + name + " = \\d")
            .matcher(ConfigFile.example());
    return setting.find() ? setting.group(1).replace("\n#", "") : "";
  }
}
