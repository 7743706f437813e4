package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.monitors.ArrivalGasWatch;
import dev.mallard.node.monitors.CoverageWatch;
import dev.mallard.node.monitors.FeeWatch;
import dev.mallard.node.monitors.GovernanceWatch;
import dev.mallard.node.monitors.ListingWatch;
import dev.mallard.node.monitors.MonitorScheduler;
import dev.mallard.node.monitors.StoredArrivals;
import dev.mallard.node.monitors.TransferWatch;
import dev.mallard.node.outcome.OutcomeWatch;
import dev.mallard.node.routine.RoutineService;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.stake.BridgeAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The background monitors that read chains for health checks, metrics and the REST API, and the
 * service that releases payouts and votes on prices. All are built from the configuration, so a
 * reload replaces them together.
 */
record ChainWatches(
    MonitorScheduler scheduler,
    Optional<ContractServices> contracts,
    BridgeTraits traits,
    GovernanceWatch governance,
    ArrivalGasWatch arrivalGas,
    FeeWatch fees,
    CoverageWatch coverage,
    List<TransferWatch> transfers,
    ListingWatch routes,
    OutcomeWatch outcomes,
    Optional<RoutineService> routine)
    implements AutoCloseable {

  /**
   * Creates the monitors without sending a request. Call it before any message of their chains is
   * added to the message index.
   */
  static ChainWatches open(
      NodeConfig config,
      List<ChainDescriptor> files,
      MessageIndex index,
      ChainConnector chain,
      BridgeAddress key) {
    ContractServices contracts = new ContractServices(config, files);
    return new ChainWatches(
        new MonitorScheduler(),
        Optional.of(contracts),
        ContractServices.traits(config),
        new GovernanceWatch(contracts.governance()),
        new ArrivalGasWatch(config.chain().id(), contracts.polled(), config.streams()),
        new FeeWatch(contracts.fees()),
        new CoverageWatch(contracts.coverage(), InstantSource.system()),
        TransferWatch.attach(contracts.transfers(), index, config.chain().id(), config.streams()),
        new ListingWatch(contracts.withRoutes()),
        new OutcomeWatch(contracts.streams(files), index::reportChange, System::nanoTime),
        Optional.of(new RoutineService(config, files, chain, key, InstantSource.system())));
  }

  void start(LiveView view) {
    governance.start(scheduler, () -> arrivalGas.poll(new StoredArrivals(view)));
    fees.start(scheduler);
    transfers.forEach(watch -> watch.start(scheduler));
    routes.start(scheduler);
    coverage.start(scheduler, view::identity, view::finalizedBlock);
    routine.ifPresent(service -> service.start(view));
  }

  /** Stops the monitors and closes their clients, without waiting for a read in progress. */
  @Override
  public void close() {
    scheduler.close();
    routine.ifPresent(RoutineService::close);
    contracts.ifPresent(ContractServices::close);
  }
}
