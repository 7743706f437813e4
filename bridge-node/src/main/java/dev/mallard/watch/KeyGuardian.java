package dev.mallard.watch;

import dev.mallard.bridge.family.Access;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.pause.Part;
import dev.mallard.bridge.flow.send.Invocation;
import dev.mallard.bridge.flow.send.Runner;
import dev.mallard.bridge.flow.send.StuckNonceCheck;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.RekeyedAccount;
import dev.mallard.keys.RemoteKey;
import dev.mallard.keys.WalletAccount;
import dev.mallard.stake.RsmId;
import dev.mallard.watch.WatchedStream.Guardian;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses as {@code mallard pause} does. It opens the chain for each attempt, because the nonce and
 * the fee rules change while a watcher runs.
 *
 * @param endpoints the destination's file, once for each RPC endpoint
 * @param records the folder of the transaction records
 */
record KeyGuardian(
    AccountKey key,
    List<ChainDescriptor> endpoints,
    RsmId source,
    Path records,
    StuckNonceCheck nonces)
    implements Guardian {
  private static final Logger LOG = LoggerFactory.getLogger(KeyGuardian.class);

  KeyGuardian(AccountKey key, List<ChainDescriptor> endpoints, RsmId source, Path records) {
    this(key, endpoints, source, records, new StuckNonceCheck(InstantSource.system()));
  }

  private static final class Unattended implements Invocation.User {
    @Override
    public void tell(String line) {
      LOG.info("{}", line.strip());
    }

    @Override
    public void warn(String warning) {
      LOG.warn("{}", warning);
    }

    @Override
    public boolean confirms(String question) {
      return true;
    }
  }

  @Override
  public void pause(Part part, int endpoint) throws IOException {
    Unattended user = new Unattended();
    Invocation invocation =
        new Invocation(
            "mallard watch " + source,
            /* isPayment= */ false,
            /* isUrgent= */ true,
            Optional.empty(),
            /* isDryRun= */ false,
            user);
    Runner runner =
        new Runner(records.resolve("rpc-" + (endpoint + 1)), invocation, InstantSource.system());
    try (Chains chains = new Chains(Access.COMMAND)) {
      runner.run(() -> {
        List<Plan> plans = List.of(plan(chains.open(endpoints.get(endpoint)), part));
        runner.prepare(plans);
        runner.announceBlockers(plans);
        runner.execute(plans, user::tell);
        return 0;
      });
    }
  }

  @Override
  public void requireReady() throws IOException {
    requireSigner(key);
    Set<String> problems = new LinkedHashSet<>();
    for (ChainDescriptor file : endpoints) {
      try (Chains chains = new Chains(Access.COMMAND)) {
        Plan plan = plan(chains.open(file), Part.TOKEN_BRIDGE);
        Optional<String> stuck = nonces.check(plan.payer());
        if (stuck.isPresent()) {
          problems.add(stuck.get() + ", which a pause would have to outbid");
          break; // Another endpoint may not show it, although the block producers hold it.
        }
        Plan.Estimate estimate = plan.estimate();
        if (estimate.balance().compareTo(estimate.cost()) >= 0) {
          return;
        }
        problems.add(
            "account "
                + estimate.payer()
                + " has "
                + estimate.currency().balance(estimate.balance())
                + ", and needs "
                + estimate.currency().estimate(estimate.cost())
                + (estimate.mayIncludeDeposits() ? " above its minimum balance" : ""));
      } catch (IOException refused) {
        problems.add(String.valueOf(refused.getMessage()));
      }
    }
    throw new IOException(String.join("; ", problems));
  }

  /** Asks for no signature, which would prompt a wallet's user at every check. */
  private void requireSigner(AccountKey account) throws IOException {
    switch (account) {
      case RemoteKey remote -> remote.requireListed();
      case WalletAccount wallets ->
          wallets.on(endpoints.getFirst().id().value()).requireReachable();
      case RekeyedAccount rekeyed -> requireSigner(rekeyed.authorizer());
      default -> {}
    }
  }

  private Plan plan(Deployment chain, Part part) throws IOException {
    return chain.as(key).setPaused(part, BigInteger.valueOf(source.value()), /* pauses= */ true);
  }
}
