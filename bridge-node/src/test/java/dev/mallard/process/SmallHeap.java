package dev.mallard.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Starts Java processes with a heap even smaller than a node's, to expose memory use that would go
 * unnoticed in the test JVM.
 */
public final class SmallHeap {
  /** The limit on a node's total resident memory, in KiB. */
  public static final int RESIDENT_KIB_MAX = 300 * 1024;

  private SmallHeap() {}

  /** Starts a test's main class in a new JVM, which inherits this process's standard error. */
  public static Process start(Class<?> main, Path... arguments) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:MaxDirectMemorySize=64m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName());
    List.of(arguments).forEach(argument -> command.command().add(argument.toString()));
    return command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /** Returns the peak resident memory of a process, in KiB. */
  public static int peakKib(long pid) throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToInt(line -> Integer.parseInt(line.replaceAll("[^0-9]", "")))
        .findFirst()
        .orElseThrow();
  }
}
