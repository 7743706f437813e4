package dev.mallard.node.reload;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;

/**
 * Passes each call to the current {@link BridgeSigner}, which a configuration reload can replace.
 */
public final class BridgeSignerView implements BridgeSigner {
  private final View<BridgeSigner> view;

  public BridgeSignerView(View<BridgeSigner> view) {
    this.view = view;
  }

  @Override
  public BridgeAddress address() {
    return view.get(BridgeSigner::address);
  }

  @Override
  public Signature sign(byte[] text) {
    return view.get(present -> present.sign(text));
  }

  @Override
  public void probe() {
    view.run(BridgeSigner::probe);
  }

  @Override
  public Optional<String> failureReason() {
    return view.get(BridgeSigner::failureReason);
  }
}
