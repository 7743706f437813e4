package dev.mallard.algorand.audit;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.family.Deployment;
import dev.mallard.family.audit.AuditedChain;
import dev.mallard.family.audit.AuditedChain.Snapshot;
import dev.mallard.family.audit.StreamState;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;

/** An Algorand network's side of an audited connection. */
public record AlgorandAuditedChain(AlgorandChain chain, RsmId remote) implements AuditedChain {
  /** How many blocks a check before a transfer reads for the last certificate. */
  private static final int CERTIFICATE_ROUNDS = 32;

  public static AuditedChain open(ChainDescriptor file, RsmId remote) throws IOException {
    return new AlgorandAuditedChain(AlgorandChain.connect((AlgorandChainFile) file), remote);
  }

  @Override
  public Deployment view() {
    return new AlgorandDeployment(chain);
  }

  @Override
  public StreamState streams() throws IOException {
    return RoundBoxes.retry(
        chain.id(),
        () -> new AlgorandStreams(RoundBoxes.newest(chain), remote, CERTIFICATE_ROUNDS));
  }

  @Override
  public void prepare() {
    // A snapshot holds all of its state in memory.
  }

  @Override
  public Snapshot snapshot() throws IOException {
    return RoundBoxes.retry(chain.id(), () -> AlgorandSnapshot.read(chain, remote));
  }

  /** Every block of Algorand is final. */
  @Override
  public boolean isCanonical() {
    return true;
  }

  @Override
  public boolean isCatchingUp() throws IOException {
    return chain.algod().status().isCatchingUp();
  }

  @Override
  public void close() {
    // An algod client holds no connection.
  }
}
