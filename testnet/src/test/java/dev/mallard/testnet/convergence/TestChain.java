package dev.mallard.testnet.convergence;

import dev.mallard.chain.MessageId;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.tuweni.bytes.Bytes;

/** One of two bridged chains, as its users and its administrator see it. Test account 0 is both. */
interface TestChain extends AutoCloseable {
  /**
   * The rate limit on payouts. Like all amounts of this interface, it is in a test unit that is at
   * most 1/1,000 of a native token.
   */
  long PAYOUT_LIMIT = 50;

  long REFUND_LIMIT = 5_000;

  /** Returns the stream from this chain to the other. */
  StreamId outgoing();

  /** Returns the options with which {@code mallard deploy} finds this chain. */
  String deployOptions() throws IOException;

  /** Opens the deployment, once the chains are connected. */
  void open(Path chainFile) throws IOException;

  void makeBlock() throws IOException;

  /** Adds the events of the blocks that are new since the last call. */
  void readEvents(Oracle oracle) throws IOException;

  /** Returns the user's account in the chain's notation. */
  String user();

  /** Returns an account on this chain for which a transfer succeeds, or one for which it fails. */
  Bytes recipient(boolean isPayable);

  /** Sends the native token. A deadline of zero means none. */
  MessageId transfer(long units, Bytes recipient, long deadline) throws IOException;

  MessageId send(BridgeAddress recipient, int flags) throws IOException;

  /** Sets or removes both rate limits. Without them, all delayed payouts can be released. */
  void limit(boolean isLimited) throws IOException;

  void release(String payout) throws IOException;

  void cancel(String payout) throws IOException;

  @Override
  void close();
}
