package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.process.Checkout;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds commands that download packages. They run through the scripts in {@code .mvn}, which set a
 * deadline and retry after a failure.
 */
public final class Downloads {
  private Downloads() {}

  /** Returns the command that runs {@code npm ci}, without install scripts. */
  public static List<String> npmCi(String... options) {
    return script("npm-ci.mjs", options);
  }

  /** Returns the command that downloads the modules which a Go package needs. */
  static List<String> goModules(String goPackage) {
    // Unlike "go mod download", this skips the modules that only other packages need.
    return script(
        "download.mjs",
        "env",
        "GOWORK=off",
        "go",
        "list",
        "-deps",
        "-f={{\"\"}}",
        "-buildvcs=false",
        goPackage);
  }

  private static List<String> script(String name, String... arguments) {
    String script = Checkout.find(".mvn/" + name).orElseThrow().toString();
    return Stream.concat(Stream.of("node", script), Stream.of(arguments)).toList();
  }
}
