package dev.mallard.node.reload;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Passes each call to the present {@link ChainConnector}. */
public final class ChainConnectorView extends ForwardingConnector {
  private final View<ChainConnector> view;

  public ChainConnectorView(View<ChainConnector> view) {
    this.view = view;
  }

  @Override
  protected <R> R get(Function<ChainConnector, R> call) {
    return view.get(call::apply);
  }

  @Override
  protected <R> R request(
      String subject, View.Call<ChainConnector, R, ChainUnavailableException> call)
      throws ChainUnavailableException {
    return view.get(call);
  }

  @Override
  public Optional<ValidatorList> validators() {
    return view.optionalPart(ChainConnector::validators).map(ValidatorListView::new);
  }

  @Override
  public Optional<ChainHistory> history() {
    return view.optionalPart(ChainConnector::history).map(ChainHistoryView::new);
  }

  @Override
  public ValidatorDuties duties() {
    return new ValidatorDutiesView(view.part(ChainConnector::duties));
  }

  @Override
  public Optional<RoutineWork> routine() {
    return view.optionalPart(ChainConnector::routine).map(RoutineWorkView::new);
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return new LieReportView(view.part(present -> present.report(signer, signed)));
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new DeliverySubmitterView(view.part(present -> present.submitter(incoming)));
  }
}
