package dev.mallard.testnet.orchestration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.InstalledPrograms;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Stands in for a container: runs this machine's programs as another user, in a read-only root with
 * the given mounts. It shares the machine's network, so it replaces the wildcard address in
 * arguments and variables with loopback.
 */
final class Sandbox {
  /** Takes the root, triples of source, target and "ro" or "rw", then "--" and a command. */
  private static final String SCRIPT =
      """
      set -eu
      umask 022
      root=$1; shift
      mount -t tmpfs -o mode=755 none "$root"
      mkdir "$root/proc" "$root/etc"
      mount --rbind /proc "$root/proc"
      echo "127.0.0.1 localhost $(uname -n)" >"$root/etc/hosts"
      echo 'mallard:x:10001:10001::/var/lib/mallard:' >"$root/etc/passwd"
      while [ "$1" != -- ]; do
        if [ -d "$1" ]; then
          mkdir -p "$root$2"
        elif [ ! -e "$root$2" ]; then
          install -D /dev/null "$root$2"
        fi
        mount --bind -o "$3" "$1" "$root$2"
        shift 3
      done
      shift
      mount -o remount,bind,ro "$root"
      exec "$@"
      """;

  private static final List<String> SYSTEM =
      List.of(
          "/usr", "/bin", "/lib", "/lib64", "/etc/ssl", "/dev/null", "/dev/random", "/dev/urandom");

  private final Path folder;
  private final String user;
  private final List<String> groups;
  private final String workingFolder;
  private final Map<String, List<String>> mounts = new TreeMap<>();
  private final Map<String, String> variables = new TreeMap<>();

  /** Prepares a sandbox below {@code parent} for a user that is given as UID:GID. */
  Sandbox(Path parent, String user, List<String> groups, String workingFolder) throws IOException {
    assertTrue(
        CommandResult.run(List.of("unshare", "--mount", "true")).isSuccess(),
        "this test needs root and `unshare --mount`, to mount files of several users");
    this.folder = Files.createTempDirectory(parent, "sandbox");
    this.user = user;
    this.groups = groups;
    this.workingFolder = workingFolder;
    SYSTEM.forEach(this::share);
  }

  void mount(Path source, String target, boolean isReadOnly) {
    mounts.put(target, List.of(source.toString(), target, isReadOnly ? "ro" : "rw"));
  }

  /** Returns a new folder that every user can write. */
  Path emptyVolume() throws IOException {
    return Files.setAttribute(Files.createTempDirectory(folder, "volume"), "unix:mode", 0777);
  }

  void set(String variable, String value) {
    variables.put(variable, value);
  }

  /** Returns the command line that runs this build as the image's entry point. */
  List<String> mallardCommand(List<String> arguments) throws IOException {
    share(System.getProperty("java.home"));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .forEach(this::share);
    List<String> java = JavaCommand.shippedJvm(Path.of("/tmp"));
    java.addAll(List.of("-XX:TieredStopAtLevel=1", JavaCommand.INSTALLED));
    return command(java, arguments);
  }

  /** Returns the command line that runs a program from the PATH. */
  List<String> programCommand(String name, String... arguments) throws IOException {
    mount(InstalledPrograms.find(name), "/opt/" + name, true);
    return command(List.of("/opt/" + name), List.of(arguments));
  }

  ChildProcess start(List<String> command) throws IOException {
    return ChildProcess.start("sandbox", command, folder, Files.createTempFile(folder, "", ".log"));
  }

  /** Runs a {@code mallard} command that must exit by itself. */
  CommandResult run(List<String> arguments) throws IOException, InterruptedException {
    Path log = Files.createTempFile(folder, "", ".log");
    Process process = ChildProcess.launch("sandbox", mallardCommand(arguments), folder, log);
    try {
      assertTrue(process.waitFor(3, TimeUnit.MINUTES), () -> ChildProcess.tail(log));
      return new CommandResult(process.exitValue() == 0, Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
  }

  private void share(String path) {
    if (!path.isEmpty() && Files.exists(Path.of(path))) {
      mount(Path.of(path), path, true);
    }
  }

  private List<String> command(List<String> program, List<String> arguments) throws IOException {
    String root = Files.createDirectories(folder.resolve("root")).toString();
    List<String> command =
        new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", SCRIPT, "sh", root));
    mounts.values().forEach(command::addAll);
    command.addAll(
        List.of("--", "chroot", "--userspec=" + user, "--groups=" + String.join(",", groups)));
    command.addAll(List.of(root, "env", "-i", "--chdir=" + workingFolder));
    variables.forEach((name, value) -> command.add(name + "=" + onLoopback(value)));
    command.addAll(program);
    arguments.forEach(argument -> command.add(onLoopback(argument)));
    return command;
  }

  private static String onLoopback(String text) {
    return text.replace("0.0.0.0", "127.0.0.1");
  }
}
