package dev.mallard.family.audit;

import dev.mallard.family.Deployment;
import java.io.IOException;

/** One chain's side of an audited connection. */
public interface AuditedChain extends AutoCloseable {
  /** Returns a view of the newest block, which is closed with this chain. */
  Deployment view();

  /** Reads only the streams, at the newest block. */
  StreamState streams() throws IOException;

  /**
   * Forgets earlier snapshots, and does the reads that may take longer than a node keeps a block's
   * state.
   */
  void prepare() throws IOException;

  /** Takes a snapshot of the newest block. Earlier snapshots must no longer be used. */
  Snapshot snapshot() throws IOException;

  /** Returns false if a reorg has replaced a block that was read since {@link #prepare}. */
  boolean isCanonical() throws IOException;

  /** Returns whether the node is known to be behind its chain. */
  default boolean isCatchingUp() throws IOException {
    return false;
  }

  @Override
  void close();

  /** A chain after one block. */
  interface Snapshot {
    /** Returns the state of both streams. */
    StreamState streams();

    /** Returns the token bridge's accounts. */
    TokenAccounts tokens();

    /** Returns the validators, roles and governance, which may be those of a later block. */
    AuditReport.Chain summary() throws IOException;

    /** Returns the stakes, which may be those of a later block. */
    Deployment stakes();
  }
}
