package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.chain.algorand.internal.app.BridgeReader.At;
import dev.mallard.chain.algorand.internal.app.RegistryState;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.app.StoredTable;
import dev.mallard.family.escrow.EscrowView;
import dev.mallard.family.validator.EpochOutlook.Member;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads an Algorand deployment's stake and escrow from its boxes. */
public record AlgorandStakeView(AlgorandChain chain) implements EscrowView {
  /** An Outbox's price is in microALGO for a million gas. */
  private static final BigInteger WEI_PER_PRICE_UNIT = BigInteger.TEN.pow(6);

  @Override
  public RsmId id() {
    return chain.id();
  }

  @Override
  public int decimals() {
    return AlgorandChain.ALGO.decimals();
  }

  @Override
  public Optional<Trusted> trusted(RsmId remote) throws IOException {
    Optional<At<SourceBox>> found = chain.reader().source(remote);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    SourceBox source = found.get().value();
    if (chain
        .algod()
        .block(found.get().round())
        .timestamp()
        .isAfter(ConnectionState.time(source.tableEnd()))) {
      return Optional.empty();
    }
    StoredTable set =
        chain
            .reader()
            .trustedTable(remote, source)
            .orElseThrow(() ->
                new IOException(
                    "the validator set of chain "
                        + remote
                        + " changed while it was read: try again"));
    return Optional.of(
        new Trusted(BigInteger.valueOf(source.epoch()), membersOf(set), source.certificateStake()));
  }

  @Override
  public boolean hasStakingModule() {
    return false;
  }

  @Override
  public Optional<List<Member>> members(BigInteger epoch) throws IOException {
    long current = chain.reader().registryState().map(state -> state.value().epoch()).orElse(0L);
    return epoch.compareTo(BigInteger.valueOf(current)) > 0
        ? Optional.of(List.of())
        : chain
            .reader()
            .localTable(id(), new Epoch(epoch.longValueExact()))
            .map(set -> membersOf(set.value()));
  }

  @Override
  public BigInteger slashed(Trusted set) throws IOException {
    Optional<RegistryState> current =
        chain
            .reader()
            .registryState()
            .map(At::value)
            .filter(state -> state.epoch() == set.epoch().longValue());
    if (current.isPresent()) {
      return BigInteger.valueOf(current.get().slashedStake());
    }
    BigInteger slashed = BigInteger.ZERO;
    for (Member member : set.members()) {
      // A withdrawn bond cannot be slashed either.
      if (chain.reader().bond(member.key()).map(bond -> bond.value().isSlashed()).orElse(true)) {
        slashed = slashed.add(member.stake());
      }
    }
    return slashed;
  }

  @Override
  public boolean takesReports(RsmId remote) throws IOException {
    return chain.reader().stream(remote)
        .filter(stream -> !stream.value().remoteInbox().equals(BridgeAddress.ZERO))
        .isPresent();
  }

  @Override
  public BigInteger priceCentre(RsmId remote) throws IOException {
    long centre =
        chain.reader().stream(remote).map(stream -> stream.value().priceCentre()).orElse(0L);
    return BigInteger.valueOf(centre).multiply(WEI_PER_PRICE_UNIT);
  }

  @Override
  public List<BigInteger> destinations() throws IOException {
    return chain.reader().globals().destinations().stream()
        .map(remote -> BigInteger.valueOf(remote.value()))
        .toList();
  }

  @Override
  public List<BigInteger> escrow(List<BridgeAddress> tokens, RsmId remote) throws IOException {
    AlgorandTokenView view = new AlgorandTokenView(chain, chain.tokens());
    List<BigInteger> amounts = new ArrayList<>();
    for (BridgeAddress token : tokens) {
      amounts.add(view.escrow(token, remote));
    }
    return amounts;
  }

  private static List<Member> membersOf(StoredTable set) {
    StakeTable table = set.table();
    return IntStream.range(0, table.size())
        .mapToObj(i -> new Member(table.keyOf(i), table.stakeOf(i).units()))
        .toList();
  }
}
