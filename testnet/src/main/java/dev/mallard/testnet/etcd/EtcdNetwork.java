package dev.mallard.testnet.etcd;

import dev.mallard.app.Mallard;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.ChildProcess;
import dev.mallard.testnet.localnet.Errand;
import dev.mallard.testnet.localnet.FreePorts;
import dev.mallard.testnet.localnet.GoProgram;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NodeStart;
import dev.mallard.testnet.localnet.Progress;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that a script has started, and the operator's commands that it runs. Closing stops
 * everything, from any thread.
 */
public final class EtcdNetwork implements AutoCloseable {
  private static final GoProgram.Recipe ETCD =
      new GoProgram.Recipe("etcd", "etcd", "1 to 3 minutes");
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** More than any script needs. */
  private static final int PORTS = 48;

  private final NetworkFolder folder;
  private final Progress progress;
  private final int members;
  private final Deque<Runnable> stops = new ArrayDeque<>();
  private volatile boolean isClosed;
  private int nextPort;

  /** One in which nothing runs yet; its clusters will have 3 or 5 members. */
  public EtcdNetwork(NetworkFolder folder, int members, Progress progress) {
    this.members = members;
    this.folder = folder;
    this.progress = progress;
  }

  NetworkFolder folder() {
    return folder;
  }

  int members() {
    return members;
  }

  void say(String line) {
    progress.onStep(line);
  }

  /** The server, and with {@code ctl} its etcdctl; built on first use. */
  String program() throws IOException, StartFailedException {
    Path program = GoProgram.ofCheckout(ETCD).ready(progress, this::own);
    folder.create();
    return program.toString();
  }

  /** The first of so many ports in a row that nobody has. */
  int ports(int count) throws IOException {
    nextPort = (nextPort == 0 ? FreePorts.range(PORTS) : nextPort) + count;
    return nextPort - count;
  }

  ChildProcess start(String name, List<String> command) throws StartFailedException {
    return own(ChildProcess.start(name, command, folder.chains(), folder.log(name)));
  }

  ChildProcess startNode(String name) throws StartFailedException {
    return own(NodeStart.process(name, folder.node(name).resolve("node.toml"), folder));
  }

  ChildProcess own(ChildProcess process) {
    atEnd(process::killNow);
    return process;
  }

  synchronized void atEnd(Runnable stop) {
    stops.push(stop);
    if (isClosed) {
      close();
    }
  }

  /** Runs a command of {@code mallard} in this process. */
  static Errand attempt(Object... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    int code = Mallard.commandLineFor(words).setOut(out).setErr(out).execute(words);
    return new Errand(code == 0, said.toString());
  }

  /** The same for one that has to succeed; what it has printed. */
  static String mallard(Object... arguments) throws IOException {
    Errand errand = attempt(arguments);
    if (!errand.isDone()) {
      throw new IOException(
          "mallard " + arguments[0] + " " + arguments[1] + ": " + errand.output());
    }
    return errand.output();
  }

  /** Shows a command and what it has printed. */
  void show(String command, String output) {
    say("$ mallard " + command);
    output.lines().forEach(line -> say("  " + line));
  }

  /** Something that is asked of a cluster. */
  interface Condition {
    boolean holds() throws IOException;
  }

  /** Waits for it; while nobody answers it does not hold. */
  void await(String what, Condition condition) throws IOException {
    StringBuilder failure = new StringBuilder();
    boolean isMet =
        Await.until(
            PATIENCE,
            () -> {
              failure.setLength(0);
              try {
                return isClosed || condition.holds();
              } catch (IOException notYet) {
                failure.append(": ").append(notYet.getMessage());
                return false;
              }
            });
    if (!isMet || isClosed) {
      throw new IOException(isClosed ? "stopped" : "waited in vain for " + what + failure);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    while (!stops.isEmpty()) {
      stops.pop().run();
    }
  }
}
