package dev.mallard.family.node;

import dev.mallard.chain.MessageId;
import dev.mallard.family.escrow.EscrowList;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.MessageDetails;
import dev.mallard.guide.Quote;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The guide to a bridge whose chains may belong to several families.
 *
 * @param chains the chains of all families, in the order in which they are listed
 * @param families the guides, beginning with that of the default family
 */
public record CombinedGuide(List<RsmId> chains, List<FamilyGuide> families) implements BridgeGuide {
  public CombinedGuide {
    chains = List.copyOf(chains);
    families = List.copyOf(families);
  }

  @Override
  public BridgeDirectory deployment() {
    List<BridgeDirectory> parts = families.stream().map(FamilyGuide::deployment).toList();
    Map<String, String> abis = new HashMap<>();
    parts.forEach(part -> abis.putAll(part.abis()));
    Map<BridgeDirectory.ChainAddress, BridgeDirectory.Token> tokens = new LinkedHashMap<>();
    parts.stream()
        .flatMap(part -> part.tokens().stream())
        .filter(token -> chains.contains(token.home().chain()))
        .forEach(token -> tokens.merge(token.home(), token, BridgeDirectory.Token::join));
    BridgeDirectory all =
        new BridgeDirectory(
            parts.stream()
                .flatMap(part -> part.chains().stream())
                .sorted(Comparator.comparingInt(chain -> chains.indexOf(chain.id())))
                .toList(),
            List.copyOf(tokens.values()),
            parts.stream().allMatch(BridgeDirectory::isComplete),
            abis);
    for (FamilyGuide family : families) {
      all = family.complete(all);
    }
    return all;
  }

  @Override
  public EscrowCover.Overview escrow() {
    return new EscrowList(
            chains.stream().map(chain -> guideOf(chain).escrowView(chain)).toList(), deployment())
        .read();
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    FamilyGuide source = guideOf(request.from());
    return isMixed(request.from(), request.to())
        ? source.quoteTo(guideOf(request.to()), request)
        : source.quote(request);
  }

  @Override
  public Optional<MessageDetails> details(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException {
    return guideOf(id.stream().source())
        .detailsTo(guideOf(id.stream().destination()), id, sentIn, deliveredIn);
  }

  /** The Inboxes of all families encode their reasons as the default family does. */
  @Override
  public Revert explain(Bytes data) {
    return families.getFirst().explain(data);
  }

  /** A recipient's own reason is passed on unchanged, and is plain text in some families. */
  @Override
  public Revert explain(RsmId destination, Bytes data) {
    boolean isText = new String(data.toArray(), StandardCharsets.US_ASCII).matches("[ -~]+");
    return isText && chains.contains(destination)
        ? guideOf(destination).explain(data)
        : explain(data);
  }

  @Override
  public List<URI> browserRpcs() {
    return families.stream().flatMap(guide -> guide.browserRpcs().stream()).toList();
  }

  @Override
  public void close() {
    families.forEach(FamilyGuide::close);
  }

  private boolean isMixed(RsmId listed, RsmId other) {
    return chains.contains(other) && !guideOf(listed).chains().contains(other);
  }

  private FamilyGuide guideOf(RsmId chain) {
    return families.stream()
        .filter(guide -> guide.chains().contains(chain))
        .findFirst()
        .orElseThrow();
  }
}
