package dev.mallard.watcher.view;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A fact that one chain's contracts show about their connection with another chain. */
public record Link(BigInteger remote, Fact fact) {
  /** Several facts can hold at once, so that endpoints at different blocks agree on the older. */
  public enum Fact {
    /** The Outbox sends to that chain. An Inbox cannot register a source without this. */
    LISTED,
    /** The Outbox names no other contracts there than that chain's file does. */
    MATCHING,
    /** It names other contracts. */
    FOREIGN,
    /** The contracts match, and the Inbox has accepted entries. */
    USED
  }

  /** Lists a chain's connections, and compares those with the given chains with their files. */
  public static List<Link> read(Deployment chain, List<ChainDescriptor> compared)
      throws IOException {
    List<BigInteger> remotes = chain.outbox().destinations();
    List<Link> links = new ArrayList<>();
    remotes.forEach(remote -> links.add(new Link(remote, Fact.LISTED)));
    for (ChainDescriptor file : compared) {
      BigInteger remote = BigInteger.valueOf(file.id().value());
      Optional<Opening> opening =
          remotes.contains(remote) ? chain.outbox().opening(file.id()) : Optional.empty();
      if (opening.isPresent()) {
        boolean matches =
            allows(opening.get().remoteInbox(), file.inbox())
                && allows(opening.get().remoteOutbox(), file.outbox());
        links.add(new Link(remote, matches ? Fact.MATCHING : Fact.FOREIGN));
        if (matches && chain.inbox().stream(file.id()).accepted().count() > 0) {
          links.add(new Link(remote, Fact.USED));
        }
      }
    }
    return links;
  }

  private static boolean allows(BridgeAddress bound, BridgeAddress actual) {
    return bound.equals(BridgeAddress.ZERO) || bound.equals(actual);
  }
}
