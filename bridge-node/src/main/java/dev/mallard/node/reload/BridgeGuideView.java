package dev.mallard.node.reload;

import dev.mallard.bridge.family.model.guide.BridgeDirectory;
import dev.mallard.bridge.family.model.guide.BridgeGuide;
import dev.mallard.bridge.family.model.guide.EscrowCover;
import dev.mallard.bridge.family.model.guide.MessageDetails;
import dev.mallard.bridge.family.model.guide.Quote;
import dev.mallard.bridge.family.model.guide.QuoteRequest;
import dev.mallard.bridge.family.model.route.RouteHold;
import dev.mallard.bridge.family.model.route.RouteTransfer;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Passes each call to the present {@link BridgeGuide}. */
public final class BridgeGuideView implements BridgeGuide {
  private final View<BridgeGuide> view;

  public BridgeGuideView(View<BridgeGuide> view) {
    this.view = view;
  }

  @Override
  public List<RsmId> chains() {
    return view.get(BridgeGuide::chains);
  }

  @Override
  public List<URI> browserRpcs() {
    return view.get(BridgeGuide::browserRpcs);
  }

  @Override
  public BridgeDirectory deployment() {
    return view.get(BridgeGuide::deployment);
  }

  @Override
  public EscrowCover.Overview escrow() {
    return view.get(BridgeGuide::escrow);
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    return view.get(present -> present.quote(request));
  }

  @Override
  public long overdueSeconds(StreamId stream) {
    return view.get(present -> present.overdueSeconds(stream));
  }

  @Override
  public Optional<MessageDetails> details(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException {
    return view.get(present -> present.details(id, sentIn, deliveredIn));
  }

  @Override
  public Optional<RouteHold> hold(RsmId chain, BridgeAddress route, RouteTransfer transfer)
      throws IOException {
    return view.get(present -> present.hold(chain, route, transfer));
  }

  @Override
  public BridgeGuide.Revert explain(Bytes data) {
    return view.get(present -> present.explain(data));
  }

  @Override
  public BridgeGuide.Revert explain(RsmId destination, Bytes data) {
    return view.get(present -> present.explain(destination, data));
  }

  @Override
  public void close() {
    view.run(BridgeGuide::close);
  }
}
