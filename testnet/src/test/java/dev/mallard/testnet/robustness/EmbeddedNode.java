package dev.mallard.testnet.robustness;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A bridge node in the test's JVM, which costs a fraction of a process's CPU time.
 *
 * <p>{@link #crash} first cuts the node off from its journal and its peers, so that it saves and
 * announces nothing as it stops. Unlike {@code kill -9}, it leaves no torn file, and the node can
 * reach its etcd member until its threads are interrupted.
 */
final class EmbeddedNode implements NodeEnvironment {

  private final Set<Channel> sockets = ConcurrentHashMap.newKeySet();
  private final MallardNode node;
  private volatile RecordStore journal;
  private volatile boolean hasCrashed;

  EmbeddedNode(Path configFile) throws IOException {
    ConfigResult read = ConfigFile.read(configFile, Map.of(), Map.of());
    node = MallardNode.start(assertInstanceOf(ConfigResult.Valid.class, read).config(), this);
  }

  @Override
  public RecordStore journalDisk(RecordStore disk) {
    journal = disk;
    return disk;
  }

  @Override
  public void onPeerSocket(Channel socket) {
    sockets.add(socket);
    var _ = socket.closeFuture().addListener(_ -> sockets.remove(socket));
    if (hasCrashed) {
      var _ = socket.close();
    }
  }

  void crash() {
    hasCrashed = true;
    for (Channel socket : sockets) {
      var _ = socket.close();
    }
    journal.fail(new StoreException("the test crashed this node"));
    node.close();
  }
}
