package dev.mallard.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Builds the test networks' Go programs for use in connector tests. */
public final class GoModule {
  private static final Map<String, Path> BUILT = new HashMap<>();

  private GoModule() {}

  /**
   * Builds {@code testnet/src/main/FOLDER} once per process, and returns the executable's path. The
   * test networks share Go's build cache with this build.
   */
  public static synchronized Path program(String folder) throws IOException, InterruptedException {
    if (!BUILT.containsKey(folder)) {
      Path program = Path.of("target", "go", folder).toAbsolutePath();
      Process go =
          new ProcessBuilder(
                  "go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", program.toString(), ".")
              .directory(Path.of("../testnet/src/main", folder).toFile())
              .redirectErrorStream(true)
              .start();
      String output = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, go.waitFor(), output);
      BUILT.put(folder, program);
    }
    return BUILT.get(folder);
  }
}
