package dev.mallard.testnet.harness.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JvmOptionsTest {
  private static List<String> differences(Map<String, String> environment, String... extra)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("java", "-cp", "a.jar"));
    command.addAll(JvmOptions.shipped());
    command.addAll(List.of(extra));
    command.addAll(List.of("Main", "--config", "@absent"));
    return JvmOptions.ofCommand(command, environment).differences();
  }

  private static JvmOptions ofNode(String main, String extra) throws IOException {
    return JvmOptions.ofCommand(
        JavaCommand.node(main, Path.of("c"), Path.of("t"), extra), Map.of());
  }

  @Test
  void onlyAnInstalledNodeWithoutExtraOptionsRunsAsShipped() throws IOException {
    assertEquals(Optional.empty(), ofNode(JavaCommand.INSTALLED, "").notice("nodes"));
    assertEquals(
        Optional.of("nodes do not use the shipped JVM options; the differences: -Xmx1g, -Xint"),
        ofNode(JavaCommand.INSTALLED, " -Xmx1g  -Xint").notice("nodes"));
    assertTrue(ofNode(JavaCommand.MAIN, "").differences().contains("-XX:TieredStopAtLevel=1"));
    assertFalse(JvmOptions.ofThisJvm(1).isShipped());
  }

  @Test
  void aNetworksNoticeComesFromHowItsNodesWereStarted(@TempDir Path root) throws IOException {
    NetworkFolder folder = new NetworkFolder(root);
    Files.createDirectories(folder.log("a").resolveSibling(""));
    Path config = root.resolve("absent.toml");
    NodeLauncher.start(JavaCommand.INSTALLED, "a", config, folder).killNow();
    NodeLauncher.start(JavaCommand.MAIN, "b", config, folder).killNow();
    assertEquals(
        JvmOptions.ofNode(JavaCommand.INSTALLED).notice("the nodes"),
        NodeLauncher.jvmNotice(List.of("a"), folder));
    assertTrue(
        NodeLauncher.jvmNotice(List.of("a", "b"), folder)
            .orElseThrow()
            .contains("TieredStopAtLevel"));
    assertTrue(
        NodeLauncher.jvmNotice(List.of("a", "c"), folder)
            .orElseThrow()
            .contains("c were not recorded"));
  }

  @Test
  void everyMissingOptionIsNamed() {
    for (String option : JvmOptions.shipped()) {
      List<String> others = new ArrayList<>(JvmOptions.shipped());
      others.remove(option);
      assertEquals(List.of("no " + option), JvmOptions.compare(others, 1).differences());
    }
  }

  @Test
  void theLastValueCounts() throws IOException {
    assertEquals(List.of(), differences(Map.of(), "-Xmx1g", "-Xmx256m"));
    assertEquals(List.of("-XX:-UseSerialGC"), differences(Map.of(), "-XX:-UseSerialGC"));
    assertEquals(List.of("-Xint"), differences(Map.of("JAVA_TOOL_OPTIONS", "-Xmx1g -Xint")));
    assertEquals(List.of("-Xint"), differences(Map.of("JDK_JAVA_OPTIONS", "-Xmx1g -Xint")));
    assertEquals(List.of("-Xmx1g"), differences(Map.of("_JAVA_OPTIONS", "-Xmx1g")));
  }

  @Test
  void argumentFilesAreRead(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("args");
    Files.writeString(
        file, "# -Xbatch\n-Dmallard.home=\"a b\"\n-cp \"a b\"\n--add-modules m -Xint");
    assertEquals(List.of("--add-modules=m", "-Xint"), differences(Map.of(), "@" + file));
  }

  @Test
  void aSharedJvmMayHaveTheMemoryOfItsNodes() {
    assertFalse(JvmOptions.compare(List.of("-Xmx2048m"), 8).describe().contains("-Xmx"));
    assertTrue(JvmOptions.compare(List.of("-Xmx2048m"), 4).describe().contains("-Xmx2048m"));
  }

  @Test
  void passwordsAreNotShown() throws IOException {
    assertEquals(List.of("-Dpassword"), differences(Map.of(), "-Dpassword=1234"));
  }
}
