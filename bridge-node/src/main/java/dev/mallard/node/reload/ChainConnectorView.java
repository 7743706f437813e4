package dev.mallard.node.reload;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * Passes each call to the current {@link ChainConnector}, which a configuration reload can replace.
 * The objects that it returns, such as submitters, switch to the new connector too.
 */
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

  record ChainHistoryView(View<ChainHistory> view) implements ChainHistory {
    @Override
    public long firstBlock() {
      return view.get(ChainHistory::firstBlock);
    }

    @Override
    public ChainHistory.Page<InboxEvent> events(StreamId incoming, long from, long to)
        throws ChainUnavailableException {
      return view.get(present -> present.events(incoming, from, to));
    }

    @Override
    public ChainHistory.Page<ChainHistory.Sent> sent(
        StreamId outgoing, long firstIndex, long lastIndex, long to)
        throws ChainUnavailableException {
      return view.get(present -> present.sent(outgoing, firstIndex, lastIndex, to));
    }
  }

  record DeliverySubmitterView(View<DeliverySubmitter> view) implements DeliverySubmitter {
    @Override
    public Submission submit(Delivery delivery) throws ChainUnavailableException {
      return view.get(present -> present.submit(delivery));
    }

    @Override
    public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
      return view.get(present -> present.check(sent));
    }

    @Override
    public void onWaiting() {
      view.run(DeliverySubmitter::onWaiting);
    }

    @Override
    public boolean hasRecovered() throws ChainUnavailableException {
      return view.get(DeliverySubmitter::hasRecovered);
    }

    @Override
    public boolean isRefused() {
      return view.get(DeliverySubmitter::isRefused);
    }

    @Override
    public boolean isAtFeeBound() {
      return view.get(DeliverySubmitter::isAtFeeBound);
    }

    @Override
    public Optional<DeliverySubmitter> successor() {
      return view.successor(DeliverySubmitter::successor).map(DeliverySubmitterView::new);
    }

    @Override
    public long entriesBytesMax() {
      return view.get(DeliverySubmitter::entriesBytesMax);
    }

    @Override
    public int entriesMax() {
      return view.get(DeliverySubmitter::entriesMax);
    }

    @Override
    public boolean hasEmptyBlocks() {
      return view.get(DeliverySubmitter::hasEmptyBlocks);
    }

    @Override
    public String transactionId(Hash32 transaction) {
      return view.get(present -> present.transactionId(transaction));
    }
  }

  record LieReportView(View<LieReport> view) implements LieReport {
    @Override
    public LieReport.Stage proceed(int before) throws ChainUnavailableException {
      return view.get(present -> present.proceed(before));
    }
  }

  record RoutineWorkView(View<RoutineWork> view) implements RoutineWork {
    @Override
    public RoutineWork.Payouts payouts(ChainHeads heads) throws ChainUnavailableException {
      return view.get(present -> present.payouts(heads));
    }

    @Override
    public boolean hasConfirmations(ChainHeads heads) {
      return view.get(present -> present.hasConfirmations(heads));
    }

    @Override
    public RoutineWork.Attempt release(DelayedPayout payout, RoutineWork.Budget budget)
        throws ChainUnavailableException {
      return view.get(present -> present.release(payout, budget));
    }

    @Override
    public RoutineWork.Attempt call(
        BridgeAddress to, Bytes data, long gasMax, RoutineWork.Budget budget)
        throws ChainUnavailableException {
      return view.get(present -> present.call(to, data, gasMax, budget));
    }
  }

  record ValidatorDutiesView(View<ValidatorDuties> view) implements ValidatorDuties {
    @Override
    public void perform(int before) throws ChainUnavailableException {
      view.run(present -> present.perform(before));
    }

    @Override
    public void perform(int before, BlockHead latest) throws ChainUnavailableException {
      view.run(present -> present.perform(before, latest));
    }
  }
}
