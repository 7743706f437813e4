package dev.mallard.testnet.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Runs a bridge from the portable package, which lacks the native libraries that need Linux. */
@Tag("system")
@Tag("daily")
final class PortablePackageTest extends InstallationTestBase {
  private static final Pattern NATIVE_LIBRARY = Pattern.compile("lib(rocksdb|netty|secp256k1)");

  @Override
  void install() throws Exception {
    Path archive = built("mallard-" + version() + "-portable.tar.gz");
    run(
        Files.createDirectory(folder.resolve("with a space")),
        List.of("tar", "-xzf", archive.toString(), "--strip-components=1"));
  }

  @Override
  String prepare(Path home) {
    return "data";
  }

  @Override
  List<String> command(Path home, List<String> arguments) {
    Stream<String> launcher =
        Stream.of(
            "env",
            "JAVA_HOME=" + System.getProperty("java.home"),
            folder + "/with a space/bin/mallard");
    return Stream.concat(launcher, arguments.stream()).toList();
  }

  @Override
  List<String> nodeCommand(Path home) {
    return command(home, List.of("run"));
  }

  @Override
  void checkNode(Path home, ProcessHandle process) throws IOException {
    assertEquals(
        List.of("librocksdb"),
        NATIVE_LIBRARY
            .matcher(proc(process, "maps"))
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList());
  }
}
