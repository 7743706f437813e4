package dev.mallard.operations.flow.escrow;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeDirectory.Token;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.EscrowCover.Holding;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * Reads the escrow of each connection, and the stake that can be slashed for stealing it. An
 * instance is used once.
 */
public final class EscrowList {
  /** How many tokens of a chain are read concurrently. */
  private static final int READS_MAX = 8;

  private final List<Deployment> chains;

  private final BridgeDirectory directory;
  private volatile boolean isComplete;

  public EscrowList(List<? extends Deployment> chains, BridgeDirectory directory) {
    this.chains = List.copyOf(chains);
    this.directory = directory;
    this.isComplete = directory.isComplete();
  }

  /**
   * Returns the escrow of all connections. Connections that cannot be read are left out, and the
   * result is then marked incomplete.
   */
  public EscrowCover.Overview read() {
    List<CompletableFuture<List<EscrowCover>>> reads =
        chains.stream()
            .map(chain ->
                CompletableFuture.supplyAsync(() -> read(chain), Thread::startVirtualThread))
            .toList();
    List<EscrowCover> connections = reads.stream().flatMap(read -> read.join().stream()).toList();
    return new EscrowCover.Overview(connections, isComplete);
  }

  private List<EscrowCover> read(Deployment local) {
    List<EscrowCover> covers = new ArrayList<>();
    try {
      local.outbox().destinations().forEach(remote -> read(local, remote).ifPresent(covers::add));
    } catch (IOException unreachable) {
      isComplete = false;
    }
    return covers;
  }

  private Optional<EscrowCover> read(Deployment local, BigInteger destination) {
    try {
      RsmId remote = new RsmId(destination.longValueExact());
      List<Holding> escrow = escrow(local, remote);
      Optional<Deployment> listed =
          chains.stream().filter(chain -> chain.id().equals(remote)).findFirst();
      return Optional.of(
          listed.isPresent()
              ? new EscrowCovers(local, listed.get()).read(escrow, Optional.empty())
              : withoutFile(local, remote, escrow));
    } catch (IOException
        | UncheckedIOException
        | ArithmeticException
        | IllegalArgumentException e) {
      isComplete = false;
      return Optional.empty();
    }
  }

  /** Lists a token if its escrow is positive, or if it has a wrapped token on the remote chain. */
  private List<Holding> escrow(Deployment local, RsmId remote) {
    List<Token> tokens =
        directory.tokens().stream()
            .filter(token -> token.home().chain().equals(local.id()))
            .toList();
    List<BigInteger> amounts =
        tokens.stream()
            .gather(Gatherers.mapConcurrent(READS_MAX, token -> amount(local, token, remote)))
            .toList();
    List<Holding> escrow = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (amounts.get(i).signum() > 0 || token.existsOn(remote)) {
        Optional<String> id =
            token.assets().stream()
                .filter(asset -> asset.chain().equals(local.id()))
                .map(BridgeDirectory.Asset::id)
                .findFirst();
        escrow.add(
            new Holding(
                token.home().address(), token.symbol(), token.decimals(), amounts.get(i), id));
      }
    }
    return escrow;
  }

  private static BigInteger amount(Deployment local, Token token, RsmId remote) {
    try {
      return local.tokenBridge().escrowed(token.home().address(), remote);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Describes the escrow for a remote chain that has no chain file, so that its stake cannot be
   * read. A ledger, which is a system without contracts such as etcd, has no stake that can be
   * slashed.
   */
  private static EscrowCover withoutFile(Deployment local, RsmId remote, List<Holding> escrow)
      throws IOException {
    // A ledger's Inbox address is its chain id. An Algorand Inbox can have such an address too, so
    // the test also requires that no remote Outbox is named: a ledger has none.
    boolean isLedger =
        local
            .outbox()
            .opening(remote)
            .filter(open -> open.remoteInbox().equals(remote.asAddress()) && !open.namesOutbox())
            .isPresent();
    return new EscrowCover(
        local.id(),
        remote,
        escrow,
        isLedger ? EscrowCover.Basis.LEDGER : EscrowCover.Basis.UNKNOWN,
        isLedger ? Optional.of(BigInteger.ZERO) : Optional.empty(),
        Optional.empty());
  }
}
