package dev.mallard.testnet.packaging;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * Builds the Dockerfile on a base from debootstrap, and runs a bridge from the image with buildah's
 * chroot isolation, on the host's loopback. Needs root.
 */
@Tag("system")
@Tag("daily")
@Tag("root")
final class ImageTest extends InstallationTestBase {
  private static final String CONTAINER = "mallard";

  /**
   * Runs a command with the folder $0 read-only, because buildah has no --read-only. Buildah itself
   * writes to /run, which the node's user cannot.
   */
  private static final String READ_ONLY =
      """
      mount --bind -o ro "$0" "$0"
      mount -t tmpfs -o mode=755 tmpfs "$0/run"
      exec "$@"
      """;

  private String root = "";
  private JsonObject config = new JsonObject();

  @Override
  void install() throws Exception {
    String script = Checkout.find(".ci/image").orElseThrow().toString();
    run(folder, List.of(script, "--debootstrap", version(), "image.tar"));
    run(folder, buildah("from", "--name=" + CONTAINER, "docker-archive:image.tar"));
    root = run(folder, buildah("mount", CONTAINER));
    config =
        new JsonObject(run(folder, buildah("inspect", CONTAINER)))
            .getJsonObject("OCIv1")
            .getJsonObject("config");
    assertEquals("10001", config.getString("User"), "Kubernetes' runAsNonRoot needs a number");
    assertEquals(List.of("mallard"), configured("Entrypoint"));
    // Buildah 1.28 would mount the image's anonymous volumes in place of those of --volume.
    run(
        folder,
        buildah("config", "--volume=/etc/mallard-", "--volume=/var/lib/mallard-", CONTAINER));
  }

  @Override
  String prepare(Path home) throws Exception {
    Path data = Files.createDirectory(Path.of(home + "-data"));
    Path temporary = Files.createDirectory(Path.of(home + "-tmp"));
    run(
        folder,
        List.of(
            "chown", "-R", "10001:10001", home.toString(), data.toString(), temporary.toString()));
    return "/var/lib/mallard";
  }

  @Override
  List<String> command(Path home, List<String> arguments) {
    return inContainer(home, "rw", withEntryPoint(arguments));
  }

  @Override
  List<String> nodeCommand(Path home) {
    return inContainer(home, "ro", withEntryPoint(configured("Cmd")));
  }

  @Override
  void checkNode(Path home, ProcessHandle node) throws Exception {
    assertContains(
        proc(node, "status"),
        "Uid:" + "\t10001".repeat(4),
        "Gid:" + "\t10001".repeat(4),
        "CapPrm:\t" + "0".repeat(16));
    assertContains(
        proc(node, "maps"),
        "/opt/mallard/cache/node-",
        "/opt/mallard/native/librocksdb",
        "/opt/mallard/native/libsecp256k1",
        "/opt/mallard/native/libnetty_tcnative");

    // Permissions do not stop root, so only the node's mounts can refuse these writes.
    for (String path : List.of("/", "/opt/mallard/", "/var/tmp/", "/etc/mallard/")) {
      String file = "/proc/" + node.pid() + "/root" + path + "probe";
      assertContains(
          CommandResult.run(List.of("env", "LC_ALL=C", "touch", file)).output(),
          "Read-only file system");
    }
    String mounts = proc(node, "mounts");
    assertTrue(mounts.lines().anyMatch(line -> line.matches("\\S+ /tmp .*noexec.*")), mounts);
  }

  private List<String> configured(String key) {
    return config.getJsonArray(key).stream().map(String::valueOf).toList();
  }

  /** Prepends the image's entry point, which {@code buildah run} ignores. */
  private List<String> withEntryPoint(List<String> arguments) {
    return Stream.concat(configured("Entrypoint").stream(), arguments.stream()).toList();
  }

  private List<String> inContainer(Path home, String configMode, List<String> program) {
    List<String> command =
        new ArrayList<>(List.of("unshare", "--mount", "sh", "-ec", READ_ONLY, root));
    command.addAll(
        buildah(
            "run",
            "--isolation=chroot",
            "--cap-drop=all",
            "--volume=" + home + ":/etc/mallard:" + configMode,
            "--volume=" + home + "-data:/var/lib/mallard",
            "--volume=" + home + "-tmp:/tmp:noexec",
            CONTAINER,
            "--"));
    command.addAll(program);
    return command;
  }

  private List<String> buildah(String... arguments) {
    Stream<String> program =
        Stream.of(
            "buildah",
            "--root=" + folder.resolve("storage"),
            "--runroot=" + folder.resolve("run"),
            "--storage-driver=vfs");
    return Stream.concat(program, Stream.of(arguments)).toList();
  }
}
