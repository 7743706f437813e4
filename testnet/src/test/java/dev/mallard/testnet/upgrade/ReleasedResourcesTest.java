package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.code.Compilation;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the contracts which the newest release deploys stay known to this build. */
@Tag("system")
final class ReleasedResourcesTest {
  @ParameterizedTest
  @ValueSource(strings = {"evm", "algorand"})
  void theReleasedContractsAreUnchangedOrKept(String family) throws IOException {
    ReleasedProgram release = ReleasedProgram.NEWEST;
    Path jar = release.ensureBuilt().resolve("contracts-abi-" + release.version() + ".jar");
    try (FileSystem content = FileSystems.newFileSystem(jar);
        Stream<Path> listing = Files.list(content.getPath("/dev/mallard/contracts", family))) {
      List<Path> files = listing.toList();
      assertFalse(files.isEmpty());
      for (Path file : files) {
        assertTrue(
            isKept(file),
            file
                + " has changed: keep the released build, as testnet/src/test/fixtures/README.md says");
      }
    }
  }

  /**
   * Returns whether this build has a resource with the released file's content, either in the same
   * folder or in a copy of that folder that is named after a release.
   */
  private static boolean isKept(Path file) throws IOException {
    byte[] released = read(file.toUri().toURL());
    List<String> suffixes = new ArrayList<>(List.of(""));
    Compilation.ALL.forEach(build -> suffixes.add("-" + build.release()));
    suffixes.add("-" + ReleasedProgram.NEWEST.version());
    for (String suffix : suffixes) {
      URL kept =
          ReleasedResourcesTest.class.getResource(
              file.getParent() + suffix + "/" + file.getFileName());
      if (kept != null && Arrays.equals(released, read(kept))) {
        return true;
      }
    }
    return false;
  }

  /** Decompresses the file, because gzip's output depends on the version of Node.js. */
  private static byte[] read(URL file) throws IOException {
    try (InputStream stored = file.openStream();
        InputStream plain = file.getPath().endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
      return plain.readAllBytes();
    }
  }
}
