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
  /**
   * The kinds of fact about a connection. Several can hold at once, and a later fact does not
   * replace an earlier one. RPC endpoints at different blocks therefore still agree on the earlier
   * fact.
   */
  public enum Fact {
    /**
     * The Outbox has the remote chain as a destination. The Inbox cannot register that chain as a
     * source before this holds.
     */
    LISTED,
    /**
     * The remote Inbox and Outbox that this chain's Outbox names are unset, or equal those in the
     * remote chain's file.
     */
    MATCHING,
    /** The Outbox names other remote contracts than the remote chain's file does. */
    FOREIGN,
    /** The contracts match, and the Inbox has accepted entries. */
    USED
  }

  /**
   * Returns the facts about all of a chain's connections. For the remote chains in {@code
   * compared}, it also checks whether the Outbox names the same contracts as their chain files.
   */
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
