package dev.mallard.family.escrow;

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
import java.util.concurrent.CompletableFuture;

/**
 * Reads the escrow of each connection, and the stake that can be slashed for stealing it. An
 * instance is used once.
 */
public final class EscrowList {
  private final List<RsmId> chains;
  private final Views views;
  private final BridgeDirectory directory;
  private volatile boolean isComplete;

  /** Gives access to the listed chains. */
  public interface Views {
    EscrowView of(RsmId chain) throws IOException;
  }

  public EscrowList(List<RsmId> chains, Views views, BridgeDirectory directory) {
    this.chains = List.copyOf(chains);
    this.views = views;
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

  private List<EscrowCover> read(RsmId chain) {
    List<EscrowCover> covers = new ArrayList<>();
    try {
      EscrowView local = views.of(chain);
      local.destinations().forEach(remote -> read(local, remote).ifPresent(covers::add));
    } catch (IOException unreachable) {
      isComplete = false;
    }
    return covers;
  }

  private Optional<EscrowCover> read(EscrowView local, BigInteger destination) {
    try {
      RsmId remote = new RsmId(destination.longValueExact());
      List<Holding> escrow = escrow(local, remote);
      return Optional.of(
          chains.contains(remote)
              ? new EscrowCovers(local, views.of(remote)).read(escrow, Optional.empty())
              : local.withoutFile(remote, escrow));
    } catch (IOException | ArithmeticException | IllegalArgumentException e) {
      isComplete = false;
      return Optional.empty();
    }
  }

  /** Lists a token if its escrow is positive, or if it has a wrapped token on the remote chain. */
  private List<Holding> escrow(EscrowView local, RsmId remote) throws IOException {
    List<Token> tokens =
        directory.tokens().stream()
            .filter(token -> token.home().chain().equals(local.id()))
            .toList();
    List<BigInteger> amounts =
        local.escrow(tokens.stream().map(token -> token.home().address()).toList(), remote);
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
}
