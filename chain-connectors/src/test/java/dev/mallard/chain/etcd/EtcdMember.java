package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.kit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/**
 * A real etcd cluster of one member: the program in {@code -Dmallard.etcd}, or that of test
 * networks. Without Go its tests are skipped.
 */
public final class EtcdMember implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final URI url;
  private final Process process;

  private EtcdMember(URI url, Process process) {
    this.url = url;
    this.process = process;
  }

  /** Go builds nothing twice. */
  private static String program() throws Exception {
    String given = System.getProperty("mallard.etcd", "");
    if (!given.isEmpty()) {
      return given;
    }
    String built = Path.of("target", "etcd").toAbsolutePath().toString();
    Process go;
    try {
      go =
          new ProcessBuilder(
                  "go",
                  "build",
                  "-C",
                  "../testnet/src/main/etcd",
                  "-buildvcs=false",
                  "-ldflags",
                  "-s -w",
                  "-o",
                  built,
                  ".")
              .redirectErrorStream(true)
              .start();
    } catch (IOException absent) {
      return Assumptions.abort("no Go to build etcd with");
    }
    String said = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, go.waitFor(), said);
    return built;
  }

  /** Returns when it answers. */
  public static EtcdMember start(Path folder) throws Exception {
    return start(folder, "http", "", List.of());
  }

  static EtcdMember start(Path folder, String scheme, String query, List<String> options)
      throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                program(),
                "--data-dir=" + folder.resolve("data"),
                "--unsafe-no-fsync",
                "--listen-peer-urls=http://127.0.0.1:0"));
    String client = scheme + "://127.0.0.1:" + freePort();
    command.addAll(List.of("--listen-client-urls=" + client, "--advertise-client-urls=" + client));
    command.addAll(options);
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("etcd.log").toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    EtcdMember member = new EtcdMember(URI.create(client + "/mallard/" + query), process);
    try {
      Eventually.is("an answer of etcd", PATIENCE, member::isUp);
      return member;
    } catch (Exception | AssertionError e) {
      member.close();
      throw e;
    }
  }

  private boolean isUp() {
    if (!process.isAlive()) {
      throw new IllegalStateException("etcd ended with " + process.exitValue());
    }
    try (EtcdLedger ledger = new EtcdLedger(url)) {
      return ledger.newest() == 0;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Of a ledger in it. */
  public URI url() {
    return url;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
