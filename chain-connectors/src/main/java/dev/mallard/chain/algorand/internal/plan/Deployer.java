package dev.mallard.chain.algorand.internal.plan;

import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Creates the four applications, and connects them to other chains, with the administrator's key.
 *
 * @param genesisHash the network for which the key may sign, or empty to trust algod with that
 */
public record Deployer(Algod algod, Signer admin, Optional<Bytes32> genesisHash) {

  /** Creates a deployer that signs for whichever network algod reports. */
  public Deployer(Algod algod, Signer admin) {
    this(algod, admin, Optional.empty());
  }

  public BridgeApps deploy(AppSettings settings) throws AlgodException {
    return deploy(Generation.CURRENT, settings);
  }

  /**
   * Creates and initializes the four applications, in five transaction groups. It does not resume
   * an interrupted deployment, whose applications stay unused.
   */
  public BridgeApps deploy(Generation generation, AppSettings settings) throws AlgodException {
    long outbox =
        create(
            generation.outbox(),
            OutboxClient.create(
                generation,
                admin,
                settings.chain(),
                settings.guardian(),
                settings.noticeSeconds()));
    long registry =
        create(
            generation.registry(),
            RegistryClient.create(generation, admin, outbox, settings.rules()));
    long inbox =
        create(
            generation.inbox(),
            InboxClient.create(generation, admin, outbox, settings.windowRounds()));
    long tokenBridge =
        create(generation.tokenBridge(), TokenClient.create(generation, admin, outbox));
    BridgeApps apps = BridgeApps.of(outbox, inbox, registry);
    execute(
        apps,
        apps.outbox().setWriters(admin, inbox, registry, tokenBridge),
        apps.registry().initialize(admin, settings.rules()));
    return apps;
  }

  /**
   * Opens the streams to and from a chain, in one group. The first local epoch must have begun.
   *
   * @param pages how many pages of 64 entries may hold pending entries; from {@link
   *     AppSettings#pagesMin} to 63
   * @param table the chain's validator set, in the form of {@link TableUpdate#write}
   */
  public void connect(BridgeApps apps, OutboxClient.Route route, long pages, Bytes table)
      throws AlgodException {
    if (table.size() > StoredTable.size(StoredTable.VALIDATORS_MAX)) {
      throw new AlgodException.Rejected("Algorand cannot verify a set of more than 126 validators");
    }
    execute(
        apps,
        apps.outbox().open(admin, route),
        apps.inbox().addSource(admin, route.chain(), pages, table));
  }

  private void execute(BridgeApps apps, List<Transaction> first, List<Transaction> second)
      throws AlgodException {
    new BridgeCaller(algod, apps)
        .execute(genesisHash, admin, Stream.concat(first.stream(), second.stream()).toList());
  }

  private long create(CompiledApp program, Transaction creation) throws AlgodException {
    try {
      return new GroupPlanner(algod, admin)
          .execute(List.of(creation), genesisHash)
          .getFirst()
          .applicationId();
    } catch (AlgodException.Rejected e) {
      throw new AlgodException.Rejected(
          BridgeApps.explain(String.valueOf(e.getMessage()), id -> Optional.of(program)));
    }
  }
}
