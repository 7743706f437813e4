package dev.mallard.testnet.bench.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.bench.scale.ScaleBench.ScaleChecks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the scale benchmark's resource planning, its muting of nodes, and its limit checks. */
final class ScaleLimitsTest {
  private static final ScaleSettings HUNDRED = new ScaleSettings(100, 1, 30, 1_000, 2);
  private static final long PLENTY = 1L << 40;

  @Test
  void nodesAreSpreadSoThatNoProcessRunsOutOfDescriptors() throws IOException {
    List<List<Integer>> hosts =
        new MachineLimits(4_096, PLENTY, PLENTY, PLENTY, PLENTY).spread(HUNDRED);

    assertEquals(19_900, HUNDRED.connections());
    assertTrue(hosts.stream().allMatch(nodes -> nodes.size() * 199 < 4_096));
    assertEquals(
        IntStream.range(0, 200).filter(node -> node != HUNDRED.isolatedNode()).boxed().toList(),
        hosts.stream().flatMap(List::stream).sorted().toList());
  }

  @Test
  void errorNamesTheResourceThatTheMachineLacks() {
    Map.of(
            "raise 'ulimit -n'", new MachineLimits(1_024, PLENTY, PLENTY, PLENTY, PLENTY),
            "raise fs.file-max", new MachineLimits(PLENTY, 30_000, PLENTY, PLENTY, PLENTY),
            "199 outgoing ports", new MachineLimits(PLENTY, PLENTY, 100, PLENTY, PLENTY),
            "MiB of memory", new MachineLimits(PLENTY, PLENTY, PLENTY, 2_000, PLENTY),
            "MiB of disk", new MachineLimits(PLENTY, PLENTY, PLENTY, PLENTY, 100))
        .forEach((remedy, machine) -> {
          String message =
              assertThrows(IOException.class, () -> machine.spread(HUNDRED)).toString();
          assertTrue(message.contains(remedy), message);
        });
  }

  @Test
  void aMuteNodeSendsNothingAndStillSeesItsPeers() {
    Layout layout = new Layout(new Layout.Plan(HUNDRED, 1, 20_000));
    List<Integer> silent = IntStream.range(0, 200).filter(layout::isSilent).boxed().toList();
    assertEquals(66, silent.size());
    assertFalse(silent.contains(HUNDRED.isolatedNode()));
    AtomicBoolean isMuting = new AtomicBoolean();
    List<PeerMessage> sent = new ArrayList<>();
    PeerTransport transport =
        new HostedNode(silent.getFirst(), layout, new ScriptedBlocks(List.of()), isMuting::get)
            .transport(
                new PeerTransport() {
                  @Override
                  public boolean send(ReplicaId to, PeerMessage message) {
                    return sent.add(message);
                  }

                  @Override
                  public boolean isConnected(ReplicaId peer) {
                    return true;
                  }
                });
    ReplicaId peer = layout.registry(layout.chainOf(0)).table().replica(0);

    assertTrue(transport.send(peer, new PeerMessage.Ping()));
    isMuting.set(true);
    assertTrue(transport.send(peer, new PeerMessage.Ping()));

    assertEquals(1, sent.size());
    assertTrue(transport.isConnected(peer));
  }

  @Test
  void eachLimitFailsItsCheck() {
    PeerTraffic none = PeerTraffic.NONE;
    PeerTraffic over = new PeerTraffic(Map.of(), 0, 1, 1, 1);

    assertEquals(
        Collections.nCopies(5, true),
        verdicts(new ScaleReport.IsolatedNode(199, 250, 512, none), none));
    assertEquals(
        Collections.nCopies(5, false),
        verdicts(new ScaleReport.IsolatedNode(199, 251, 513, over), over));
  }

  private static List<Boolean> verdicts(ScaleReport.IsolatedNode alone, PeerTraffic all) {
    return ScaleChecks.of(alone, all).stream().map(ScaleReport.Check::ok).toList();
  }
}
