package dev.mallard.status;

import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.family.model.traits.BridgeTraits;
import dev.mallard.replica.destination.DestinationStatus;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.kv.StoreException;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A view for a node whose API is public. Its {@link #waitsOn} text names the replicas that a
 * message waits for, but omits network addresses, RPC URLs and this node's own delivery errors. All
 * other methods delegate unchanged.
 */
public record RedactedView(NodeView view) implements NodeView {
  private static final Pattern HOST_AND_PORT = Pattern.compile(" \\([^ ()]*:[0-9]{1,5}\\)");
  private static final Pattern URL = Pattern.compile("[a-z]+://[^ ,;()]+");

  /**
   * Matches the end of a status text that quotes this node's last delivery error, which may reveal
   * the balance of the node's account.
   */
  private static final Pattern LOCAL_ERROR =
      Pattern.compile(Pattern.quote(DestinationStatus.LOCAL_ERROR_MARKER) + ".*", Pattern.DOTALL);

  @Override
  public NodeStatus status() {
    return view.status();
  }

  @Override
  public List<Peer> peers() {
    return view.peers();
  }

  @Override
  public List<StreamWait> waits() {
    return view.waits();
  }

  /**
   * Returns the overdue streams unredacted, because operators need the details. Public API
   * endpoints must show only {@link Overdue#summary}.
   */
  @Override
  public List<Overdue> overdue() {
    return view.overdue();
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return view.endpoints();
  }

  @Override
  public List<GovernanceStatus> governance() {
    return view.governance();
  }

  @Override
  public CoverageStatus coverage() {
    return view.coverage();
  }

  @Override
  public BridgeTraits traits() {
    return view.traits();
  }

  @Override
  public MessageIndex messages() {
    return view.messages();
  }

  @Override
  public IndexStatus indexStatus() {
    return view.indexStatus();
  }

  @Override
  public boolean hasPrivatePayloads() {
    return view.hasPrivatePayloads();
  }

  @Override
  public Optional<CertifiedBundle> bundle(StreamId stream, long sequence) throws StoreException {
    return view.bundle(stream, sequence);
  }

  @Override
  public String waitsOn(MessageRecord message) {
    String text = LOCAL_ERROR.matcher(view.waitsOn(message)).replaceAll("");
    return URL.matcher(HOST_AND_PORT.matcher(text).replaceAll("")).replaceAll("a chain's node");
  }
}
