package dev.mallard.node.reload;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.LieReport;

/** Passes each call to the present {@link LieReport}. */
final class LieReportView implements LieReport {
  private final View<LieReport> view;

  LieReportView(View<LieReport> view) {
    this.view = view;
  }

  @Override
  public LieReport.Stage proceed(int before) throws ChainUnavailableException {
    return view.get(present -> present.proceed(before));
  }
}
