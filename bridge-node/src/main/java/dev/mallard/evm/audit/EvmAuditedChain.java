package dev.mallard.evm.audit;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.family.Deployment;
import dev.mallard.family.audit.AuditedChain;
import dev.mallard.family.audit.AuditedChain.Snapshot;
import dev.mallard.family.audit.StreamState;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An EVM chain's side of an audited connection. Its RPC must keep all logs. */
public final class EvmAuditedChain implements AuditedChain {
  private final DeployedChain deployment;
  private final RsmId remote;
  private final List<PinnedChain> scanned = new ArrayList<>();
  private BridgeHistory history;

  private EvmAuditedChain(DeployedChain deployment, RsmId remote) {
    this.deployment = deployment;
    this.remote = remote;
    this.history = new BridgeHistory(deployment.file(), remote);
  }

  public static AuditedChain open(ChainDescriptor file, RsmId remote) throws IOException {
    return new EvmAuditedChain(DeployedChain.connect((ChainFile) file), remote);
  }

  @Override
  public Deployment view() {
    return new EvmDeployment(deployment);
  }

  @Override
  public StreamState streams() throws IOException {
    return EvmStreams.read(newest(), remote);
  }

  @Override
  public void prepare() throws IOException {
    scanned.clear();
    history = new BridgeHistory(deployment.file(), remote);
    scanTo(newest());
  }

  @Override
  public Snapshot snapshot() throws IOException {
    PinnedChain pinned = newest();
    scanTo(pinned);
    return new EvmSnapshot(
        pinned,
        remote,
        EvmStreams.read(pinned, remote),
        new EvmTokenAccounts(pinned, remote, history));
  }

  @Override
  public boolean isCanonical() throws IOException {
    for (PinnedChain read : scanned) {
      // If a reorg has shortened the chain, the history includes blocks beyond the snapshot.
      if (read.block() > scanned.getLast().block() || !read.isCanonical()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    deployment.close();
  }

  private void scanTo(PinnedChain pinned) throws IOException {
    history.extend(pinned);
    scanned.add(pinned);
  }

  private PinnedChain newest() throws IOException {
    return PinnedChain.newest(deployment.file(), deployment.chain(), deployment.version());
  }
}
