package dev.mallard.testnet.bench.scale;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.MallardNode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.stake.StreamId;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * The main class of a process that runs nodes for the benchmark. It reads a {@link Job} and then a
 * series of {@link HostCommand} lines. It exits when its standard input closes, so it never
 * outlives the benchmark.
 */
final class Host {
  /** The prefix that distinguishes a reply from other lines that the JVM may print. */
  static final String REPLY = "reply ";

  static final JsonMapper JSON = JsonMapper.builder().build();

  private final Job job;
  private final Layout layout;
  private final List<StreamId> streams;
  private final ScriptedBlocks blocks;
  private final List<Running> nodes = new CopyOnWriteArrayList<>();

  /**
   * For each stream, the number of the last bundle whose arrival time this process has reported to
   * the benchmark.
   */
  private final long[] lastTimed;

  private volatile boolean isMuting;

  /**
   * The numbers of the nodes that a host process must run, sent as the first line of its standard
   * input. The nodes keep their data below the process's working directory.
   */
  record Job(Layout.Plan plan, List<Integer> nodes) {}

  private record Running(HostedNode environment, MallardNode node) {}

  private Host(Job job) {
    this.job = job;
    this.layout = new Layout(job.plan());
    this.streams = Layout.streams(job.plan().settings());
    this.blocks = new ScriptedBlocks(streams);
    this.lastTimed = new long[streams.size()];
  }

  public static void main(String[] arguments) {
    Thread.UncaughtExceptionHandler fatal = (thread, failure) -> fail(failure);
    Thread.currentThread().setUncaughtExceptionHandler(fatal);
    try (BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        OutputStream out = new FileOutputStream(FileDescriptor.out)) {
      String line = in.readLine();
      if (line != null) {
        Host host = new Host(JSON.readValue(line, Job.class));
        Thread.ofPlatform().name("start").uncaughtExceptionHandler(fatal).start(host::start);
        host.serve(in, out);
      }
    } catch (IOException e) {
      fail(e);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void fail(Throwable failure) {
    LoggerFactory.getLogger(Host.class).error("fatal error, exiting: {}", failure.toString());
    Runtime.getRuntime().halt(1);
  }

  private void start() {
    for (int number : job.nodes()) {
      HostedNode environment = new HostedNode(number, layout, blocks, () -> isMuting);
      NodeConfig config = layout.config(number, Path.of("node-" + number).toAbsolutePath());
      try {
        nodes.add(new Running(environment, MallardNode.start(config, environment)));
      } catch (IOException e) {
        fail(e);
      }
    }
  }

  private void serve(BufferedReader in, OutputStream out) throws IOException {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      HostCommand command = JSON.readValue(line, HostCommand.class);
      isMuting = command.isSilence();
      blocks.append(command.blocks(), command.executed());
      if (command.reply() != HostCommand.Reply.NONE) {
        String status = JSON.writeValueAsString(status(command.reply() == HostCommand.Reply.TIMES));
        out.write((REPLY + status + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private HostStatus status(boolean hasTimes) throws StoreException {
    List<Running> running = List.copyOf(nodes);
    List<Long> held = new ArrayList<>(Collections.nCopies(streams.size(), Long.MAX_VALUE));
    PeerTraffic traffic = PeerTraffic.NONE;
    Set<String> halted = new TreeSet<>();
    long connected = 0;
    long crossings = 0;
    int ready = 0;
    for (Running hosted : running) {
      NodeView view = hosted.node().view();
      NodeStatus status = view.status();
      traffic = traffic.plus(hosted.node().traffic());
      connected += view.peers().stream().filter(peer -> peer.status().connected()).count();
      ready += status.health().stream().allMatch(NodeStatus.Health::ok) ? 1 : 0;
      crossings +=
          status.sources().stream()
              .mapToLong(source -> source.crossings() + source.resends())
              .sum();
      status.sources().forEach(source -> halted.add(source.halted()));
      for (DestinationStatus destination : status.destinations()) {
        halted.add(destination.halted());
        if (!hosted.environment().isMute()) {
          int stream = streams.indexOf(destination.stream());
          held.set(stream, Math.min(held.get(stream), destination.held()));
        }
      }
    }
    halted.remove("");
    return new HostStatus(
        running.size(),
        connected,
        ready,
        held,
        hasTimes ? times(held) : List.of(),
        traffic,
        crossings,
        String.join("; ", halted));
  }

  /**
   * Returns the arrival times of the bundles that this process has not reported yet, read from the
   * nodes' message indexes. For each stream, the list ends before the first bundle that one of the
   * destination nodes has not indexed yet.
   */
  private List<HostStatus.Held> times(List<Long> held) throws StoreException {
    List<HostStatus.Held> times = new ArrayList<>();
    for (int stream = 0; stream < streams.size(); stream++) {
      while (held.get(stream) != Long.MAX_VALUE && lastTimed[stream] < held.get(stream)) {
        OptionalLong last = lastHeld(streams.get(stream), lastTimed[stream] + 1);
        if (last.isEmpty()) {
          break;
        }
        lastTimed[stream]++;
        times.add(new HostStatus.Held(stream, lastTimed[stream], last.getAsLong()));
      }
    }
    return times;
  }

  private OptionalLong lastHeld(StreamId stream, long sequence) throws StoreException {
    long index = blocks.outbox(stream).count(sequence);
    long last = 0;
    for (Running hosted : nodes) {
      HostedNode node = hosted.environment();
      if (!node.isMute() && layout.chainOf(node.number()).equals(stream.destination())) {
        MessageIndex messages = hosted.node().view().messages();
        // Disable the read listener, through which a lookup may query the remote chain's nodes.
        messages.setReadListener(message -> {});
        Optional<Long> millis =
            messages
                .find(stream, index)
                .map(message -> message.status().times().get(MessageStage.HELD));
        if (millis.isEmpty()) {
          return OptionalLong.empty();
        }
        last = Math.max(last, millis.get());
      }
    }
    return OptionalLong.of(last);
  }
}
