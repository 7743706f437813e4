package dev.mallard.evm.transfer;

import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.EscrowCoverReader;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.BridgeDirectory.Token;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.EscrowCover.Holding;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the escrow of each connection, and the stake that can be slashed for stealing it. An
 * instance is used once.
 */
final class EscrowList {
  private final List<DeployedChain> chains;
  private final BridgeDirectory directory;
  private volatile boolean isComplete;

  EscrowList(List<DeployedChain> chains, BridgeDirectory directory) {
    this.chains = chains;
    this.directory = directory;
    this.isComplete = directory.isComplete();
  }

  /**
   * Returns the escrow of all connections. Connections that cannot be read are left out, and the
   * result is then marked incomplete.
   */
  EscrowCover.Overview read() {
    List<IoFuture<List<EscrowCover>>> reads =
        chains.stream().map(chain -> IoFuture.start(() -> read(chain))).toList();
    List<EscrowCover> connections = new ArrayList<>();
    for (IoFuture<List<EscrowCover>> read : reads) {
      try {
        connections.addAll(read.get());
      } catch (IOException unreachable) {
        isComplete = false;
      }
    }
    return new EscrowCover.Overview(connections, isComplete);
  }

  private List<EscrowCover> read(DeployedChain local) throws IOException {
    List<EscrowCover> covers = new ArrayList<>();
    for (BigInteger destination : ContractViews.destinations(local.outbox())) {
      try {
        covers.add(read(local, new RsmId(destination.longValueExact())));
      } catch (IOException | ArithmeticException | IllegalArgumentException e) {
        isComplete = false;
      }
    }
    return covers;
  }

  private EscrowCover read(DeployedChain local, RsmId remote) throws IOException {
    List<Holding> escrow = escrow(local, remote);
    Optional<DeployedChain> remoteDeployment =
        chains.stream().filter(chain -> chain.id().equals(remote)).findFirst();
    return remoteDeployment.isPresent()
        ? new EscrowCoverReader(local, remoteDeployment.get()).read(escrow, Optional.empty())
        : EscrowCoverReader.withoutFile(local, remote, escrow);
  }

  /**
   * Returns the amounts that the local TokenBridge holds in escrow for the remote chain. A token is
   * listed if its amount is positive, or if it has a wrapped token on the remote chain.
   */
  private List<Holding> escrow(DeployedChain local, RsmId remote) throws IOException {
    BigInteger number = BigInteger.valueOf(remote.value());
    List<Token> tokens =
        directory.tokens().stream()
            .filter(candidate -> candidate.home().chain().equals(local.id()))
            .toList();
    List<IoFuture<BigInteger>> amounts =
        tokens.stream()
            .map(element ->
                IoFuture.start(local.bridge().escrowed(element.home().address().toHex(), number)))
            .toList();
    List<Holding> escrow = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      BigInteger amount = amounts.get(i).get();
      if (amount.signum() > 0 || token.at().stream().anyMatch(at -> at.chain().equals(remote))) {
        escrow.add(new Holding(token.home().address(), token.symbol(), token.decimals(), amount));
      }
    }
    return escrow;
  }
}
