package dev.mallard.chain.etcd;

import dev.mallard.chain.GoModule;
import dev.mallard.chain.kit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A real etcd cluster of one member: the program in {@code -Dmallard.etcd}, or that of test
 * networks.
 */
public final class EtcdMember implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final URI url;
  private final Process process;

  private EtcdMember(URI url, Process process) {
    this.url = url;
    this.process = process;
  }

  private static String program() throws Exception {
    String given = System.getProperty("mallard.etcd", "");
    return given.isEmpty() ? GoModule.program("etcd").toString() : given;
  }

  /** Returns when it answers. */
  public static EtcdMember start(Path folder) throws Exception {
    return start(folder, "http", "", List.of());
  }

  /** The same with more of etcd's options. */
  public static EtcdMember start(Path folder, List<String> options) throws Exception {
    return start(folder, "http", "", options);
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
