package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.config.input.Amounts;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.family.escrow.EscrowView;
import dev.mallard.family.validator.EpochOutlook.Member;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.EscrowCover.Holding;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads an EVM chain's stake and escrow. It calls only view functions. */
public record EvmStakeView(DeployedChain chain) implements EscrowView {
  /** The owner that version 1 registries report for a slashed key. */
  private static final String TOMBSTONE = "0x" + "f".repeat(40);

  @Override
  public RsmId id() {
    return chain.id();
  }

  @Override
  public int decimals() {
    return Amounts.NATIVE_DECIMALS;
  }

  @Override
  public Optional<Trusted> trusted(RsmId remote) throws IOException {
    BigInteger epoch = ContractState.incoming(chain.inbox(), number(remote)).epoch();
    BigInteger end = callView(chain.inbox().tableEnd(number(remote)));
    if (epoch.signum() == 0 || ChainTime.newest(chain.chain()).compareTo(end) > 0) {
      return Optional.empty();
    }
    var table = ContractState.stakeTable(chain.inbox(), number(remote), epoch);
    List<Member> members =
        IntStream.range(0, table.keys().size())
            .mapToObj(
                i -> new Member(BridgeAddress.fromHex(table.keys().get(i)), table.stakes().get(i)))
            .toList();
    BigInteger total = table.stakes().stream().reduce(BigInteger.ZERO, BigInteger::add);
    return Optional.of(new Trusted(epoch, members, total.subtract(table.u())));
  }

  @Override
  public boolean hasStakingModule() throws IOException {
    return isNonZero(callView(chain.registry().stakeModule()));
  }

  @Override
  public Optional<List<Member>> members(BigInteger epoch) throws IOException {
    StakeRegistry registry = chain.registry();
    List<StakeRegistry.Validator> set =
        epoch.compareTo(callView(registry.epoch())) > 0
            ? List.of()
            : ContractState.tableOf(registry, epoch).validators();
    return Optional.of(
        set.stream()
            .map(member -> new Member(BridgeAddress.fromHex(member.bridgeKey), member.stake))
            .toList());
  }

  @Override
  public BigInteger slashed(Trusted set) throws IOException {
    StakeRegistry registry = chain.registry();
    boolean hasViews = chain.version().has(STAKE_LIMITS);
    if (hasViews && set.epoch().equals(callView(registry.epoch()))) {
      return callView(registry.slashed());
    }
    BigInteger slashed = BigInteger.ZERO;
    for (Member member : set.members()) {
      String key = member.key().toHex();
      if (hasViews
          ? callView(registry.isSlashed(key))
          : isSame(callView(registry.ownerOf(key)), TOMBSTONE)) {
        slashed = slashed.add(member.stake());
      }
    }
    return slashed;
  }

  @Override
  public boolean takesReports(RsmId remote) throws IOException {
    return isNonZero(callView(chain.outbox().inboxAt(number(remote))));
  }

  @Override
  public BigInteger priceCentre(RsmId remote) throws IOException {
    return ContractState.priceBounds(chain.outbox(), number(remote)).weiPerGas();
  }

  @Override
  public List<BigInteger> destinations() throws IOException {
    return ContractViews.destinations(chain.outbox());
  }

  @Override
  public List<BigInteger> escrow(List<BridgeAddress> tokens, RsmId remote) throws IOException {
    List<IoFuture<BigInteger>> reads =
        tokens.stream()
            .map(token -> IoFuture.start(chain.bridge().escrowed(token.toHex(), number(remote))))
            .toList();
    List<BigInteger> amounts = new ArrayList<>();
    for (IoFuture<BigInteger> read : reads) {
      amounts.add(read.get());
    }
    return amounts;
  }

  /** A ledger has no stake that can be slashed. */
  @Override
  public EscrowCover withoutFile(RsmId remote, List<Holding> escrow) throws IOException {
    String inbox = callView(chain.outbox().inboxAt(number(remote)));
    // An Algorand Inbox can have a ledger's address, but a ledger has no Outbox.
    return isSame(inbox, remote.asAddress().toHex())
            && chain.outboxAt(number(remote)).equals(BridgeAddress.ZERO)
        ? new EscrowCover(
            id(),
            remote,
            escrow,
            EscrowCover.Basis.LEDGER,
            Optional.of(BigInteger.ZERO),
            Optional.empty())
        : EscrowView.super.withoutFile(remote, escrow);
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }
}
