package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Finds the original tokens that one chain's TokenBridge has registered, which only its logs
 * enumerate. A long history takes many requests, so it is scanned once, in the background, newest
 * blocks first. The result holds at most {@link #TOKENS_MAX} tokens, and may include registrations
 * that a reorg has undone.
 */
final class TokenScan implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TokenScan.class);
  private static final int TOKENS_MAX = 256;
  private static final long WINDOW_BLOCKS = 10_000;

  /** The number of recent blocks that are scanned again, because a reorg may have replaced them. */
  private static final long REORG_BLOCKS = 256;

  private final ChainFile file;
  private final EvmNode node;
  private final LogSearch registrations;

  /** The tokens found so far, each with the number of the block that registered it. */
  private final Map<BridgeAddress, Long> found = new HashMap<>();

  /**
   * The oldest block that has been scanned; the scanned range ends at {@code newest}, which is
   * negative before the first read. The two fields need no lock, because only one scan thread runs
   * at a time.
   */
  private long oldest;

  private long newest = -1;
  private volatile @Nullable Thread scanThread;
  private volatile boolean isComplete;

  TokenScan(ChainFile file) {
    this.file = file;
    this.node = new EvmNode(file.rpc(), file.profile());
    this.registrations =
        node.logs(file.bridge(), List.of(EventEncoder.encode(TokenBridge.HOMEREGISTERED_EVENT)));
  }

  /**
   * Starts scanning the unread blocks in the background. Returns false if a scan is already
   * running.
   */
  synchronized boolean start() {
    if (scanThread != null && scanThread.isAlive()) {
      return false;
    }
    isComplete = false;
    scanThread = Thread.ofVirtual().name("token-scan-" + file.id()).start(this::readAll);
    return true;
  }

  /** Waits until the current scan has ended or the timeout has passed. */
  void await(Duration timeout) {
    Thread running = scanThread;
    try {
      if (running != null) {
        boolean _ = running.join(timeout);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether the last scan has ended and has read all blocks. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns the tokens found so far, in the order of the blocks that registered them. */
  synchronized List<BridgeAddress> tokens() {
    return found.entrySet().stream()
        .sorted(
            Map.Entry.<BridgeAddress, Long>comparingByValue()
                .thenComparing(Map.Entry::getKey, Comparator.naturalOrder()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private void readAll() {
    try {
      readNew();
      while (oldest > file.deploymentBlock()) {
        long from = Math.max(file.deploymentBlock(), oldest - WINDOW_BLOCKS);
        read(from, oldest - 1);
        oldest = from;
        readNew();
      }
      isComplete = true;
    } catch (IOException | RuntimeException e) {
      // A malformed log causes a RuntimeException.
      LOG.debug("the tokens of chain {} could not be read: {}", file.id(), e.getMessage());
    }
  }

  private void readNew() throws IOException {
    long head = node.blockNumber();
    long from =
        Math.max(
            file.deploymentBlock(), (newest < 0 ? head : Math.min(newest, head)) - REORG_BLOCKS);
    if (newest < 0) {
      oldest = from;
    }
    for (; from <= head; from += WINDOW_BLOCKS) {
      long to = Math.min(head, from + WINDOW_BLOCKS - 1);
      read(from, to);
      newest = to;
    }
  }

  private void read(long from, long to) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new IOException("the node is shutting down");
    }
    registrations.all(from, to).forEach(this::add);
  }

  private synchronized void add(Log log) {
    if (found.size() < TOKENS_MAX) {
      found.putIfAbsent(
          TokenBridgeReader.HOME_REGISTERED.decode(log), log.getBlockNumber().longValueExact());
    }
  }

  @Override
  public synchronized void close() {
    if (scanThread != null) {
      scanThread.interrupt();
    }
  }
}
