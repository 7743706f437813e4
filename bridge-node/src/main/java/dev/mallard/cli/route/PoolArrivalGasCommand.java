package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.admin.ArrivalGasOptions;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.operations.evm.issuer.PurchaseGas;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code mallard gas-pool arrival-gas} command. */
@Command(
    name = "arrival-gas",
    description = {
      "Give each purchase the gas that its destination needs, now and after a scheduled hard fork.",
      "The pools' sponsor sets it, and buyers pay for it. GAS is from 120000 to 1000000."
    })
final class PoolArrivalGasCommand extends BaseCommand {
  @Mixin private ArrivalGasOptions gas = new ArrivalGasOptions();
  @Mixin private PoolOptions pools = new PoolOptions();

  private boolean isIncomplete;

  @Override
  public Integer call() throws IOException {
    Optional<ArrivalTarget> chosen = gas.chosen(Carrier.Kind.GAS_POOL);
    List<PurchaseGas> sales = findSales();
    if (sales.isEmpty() && !isIncomplete) {
      throw new Refusal(
          "the chain files list no such sale of this account; see `mallard gas-pool status`");
    }
    List<Plan> plans = new ArrayList<>();
    for (PurchaseGas sale : sales) {
      try {
        plan(sale, chosen.orElse(ArrivalTarget.atLeast(sale.needed()))).ifPresent(plans::add);
      } catch (Refusal refusal) {
        fail(String.valueOf(refusal.getMessage()));
      }
    }
    int code = ChainPlans.execute(pools.transactions(), plans);
    return isIncomplete ? ExitCode.FAILED : code;
  }

  private void fail(String reason) {
    err().println("mallard: " + reason);
    isIncomplete = true;
  }

  private List<PurchaseGas> findSales() throws IOException {
    KnownChains chains = pools.files().chains();
    Long to = gas.to();
    Optional<RsmId> only = to == null ? Optional.empty() : Optional.of(pools.files().known(to));
    List<PurchaseGas> sales = new ArrayList<>();
    for (RsmId source : pools.chainsWithPools()) {
      for (PoolEnd pool : pools.find(source, List.of(pools.key().evmAddress()))) {
        for (RsmId remote : pool.peers().keySet()) {
          if (!only.orElse(remote).equals(remote) || pool.offer(remote).isEmpty()) {
            continue;
          }
          if (chains.has(remote)) {
            sales.add(PurchaseGas.read(pools.requireSponsor(pool), chains.open(remote)));
          } else {
            fail("the sale to chain " + remote + " was not checked: give that chain's file");
          }
        }
      }
    }
    return sales;
  }

  private Optional<Plan> plan(PurchaseGas sale, ArrivalTarget target) throws IOException {
    Wallet wallet = pools.wallet(sale.pool().id());
    String destination = chainLabel(sale.destination());
    List<Step> steps = sale.set(wallet, target);
    if (target.gas() < sale.needed()) {
      warn(destination + " needs " + sale.needed() + " gas to pay a new account");
    }
    if (steps.isEmpty()) {
      println(
          ("A purchase from " + chainLabel(sale.pool().id()) + " already gets " + sale.given())
              + (" gas on " + destination + "."));
      return Optional.empty();
    }
    return Optional.of(wallet.plan(steps));
  }
}
