package dev.mallard.setup;

import dev.mallard.evm.client.ChainFile;
import java.io.IOException;
import java.util.List;

/**
 * What dapps and people must know to send something over a bridge. Blocks, for some seconds if a
 * chain is away; any thread.
 */
public interface BridgeGuide extends AutoCloseable {
  /** The chains that it knows. */
  List<ChainFile> chains();

  /** Contracts and tokens. */
  BridgeDirectory deployment();

  /**
   * What something would cost now, and what it would meet.
   *
   * @param request between two of {@link #chains}
   * @throws IOException if one of them is away
   */
  Quote quote(QuoteRequest request) throws IOException;

  @Override
  void close();
}
