package dev.mallard.evm.connect;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.CouncilClient;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.deploy.ChainCapacity;
import dev.mallard.evm.deploy.ChainPreflight;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.port.EvmPlanner;
import dev.mallard.evm.price.MessageGas;
import dev.mallard.family.Deployment;
import dev.mallard.family.Planner;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Candidates;
import dev.mallard.family.connect.ConnectionSide;
import dev.mallard.family.connect.ConnectionTerms;
import dev.mallard.family.connect.Dialog;
import dev.mallard.family.connect.Gateways;
import dev.mallard.family.connect.Stages;
import dev.mallard.family.price.Price;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An EVM chain's side of a connection. */
public record EvmSide(WritableChain chain) implements ConnectionSide {
  @Override
  public Deployment view() {
    return new EvmDeployment(chain);
  }

  @Override
  public Currency currency() {
    return chain.currency();
  }

  @Override
  public String account() {
    return chain.wallet().isReadOnly() ? "none" : chain.wallet().address();
  }

  @Override
  public boolean isAdmin() throws IOException {
    return chain.isAdmin();
  }

  @Override
  public void preflight(Consumer<String> warnings) throws IOException {
    ChainPreflight.require(chain.chain(), warnings);
  }

  @Override
  public List<String> describeStake(Set<BridgeAddress> excluded) throws IOException {
    return ValidatorSourceText.lines(chain, excluded);
  }

  @Override
  public boolean isRegistered(BridgeAddress key) throws IOException {
    return ContractViews.isNonZero(callView(chain.registry().ownerOf(key.toHex())));
  }

  @Override
  public boolean isActive(BridgeAddress key) throws IOException {
    return callView(chain.registry().isActive(key.toHex()));
  }

  @Override
  public boolean admitsKeys() {
    return false;
  }

  @Override
  public Candidates candidates(ConnectionTerms terms) throws IOException {
    return FirstEpoch.read(chain, terms.excluded()).candidates();
  }

  @Override
  public Activation planFirstEpoch(ConnectionTerms terms) throws IOException {
    FirstEpoch epoch = FirstEpoch.read(chain, terms.excluded());
    return new Activation(epoch.candidates(), epoch.plan());
  }

  @Override
  public BigInteger weiPerGasMax() {
    return Price.WEI_PER_GAS_MAX;
  }

  @Override
  public long messageGas(Deployment remote, List<Candidates> sets) throws IOException {
    long signers =
        sets.stream()
            .map(set -> set.included().stream().map(Candidates.Candidate::stake).toList())
            .mapToLong(MessageGas::signersMax)
            .sum();
    return callView(chain.outbox().messageGasFor(BigInteger.valueOf(signers))).longValueExact();
  }

  @Override
  public Plan planOpening(Deployment remote, BigInteger weiPerGas) throws IOException {
    return new ChainConnection(chain, remote.id()).planOpening(remote);
  }

  @Override
  public Plan planRegistration(Deployment remote, Stages.FirstSet set) throws IOException {
    return new ChainConnection(chain, remote.id()).planRegistration(remote, set);
  }

  @Override
  public Plan planPrice(Deployment remote, BigInteger weiPerGas) throws IOException {
    return chain.plan(
        List.of(
            new ChainConnection(chain, remote.id())
                .planPrice(remote.registry().finalSet(), weiPerGas)));
  }

  @Override
  public Planner tokens() throws IOException {
    chain.chain().requireChainOf(chain.file());
    return new EvmPlanner(new EvmDeployment(chain), chain);
  }

  @Override
  public Optional<Gateways> gatewaysWith(ConnectionSide other, Dialog dialog) {
    return other instanceof EvmSide(WritableChain remote)
        ? Optional.of(new GatewayLinking(chain, remote, dialog))
        : Optional.empty();
  }

  @Override
  public boolean hasCouncil() {
    return true;
  }

  @Override
  public Plan planHandOver() throws IOException {
    return CouncilClient.handOver(chain);
  }

  @Override
  public void requireLedger(NamedTable ledger) throws IOException {
    ChainCapacity.requireConnectable(chain, ledger.table().rsm(), ledger.table().size());
  }

  @Override
  public Plan planLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException {
    return new ChainConnection(chain, ledger.table().rsm()).plan(ledger, weiPerGas);
  }
}
