package dev.mallard.operations.algorand.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.price.StreamTerms;
import dev.mallard.operations.algorand.replace.OutboxNotice;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.ReplacementText;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Derives the warnings about administrative events on one connection of an Algorand deployment,
 * such as a pause or the announced replacement of a validator set ([EPOCH-8]).
 */
public final class GovernanceNotices {
  /**
   * The text that is reported as the contracts' version, because the applications have no version
   * number.
   */
  private static final String VERSION = "algorand";

  private final RsmId chain;
  private final RsmId remote;
  private final ConnectionState state;
  private final ReplacementText wording;

  GovernanceNotices(RsmId chain, RsmId remote, ConnectionState state) {
    this.chain = chain;
    this.remote = remote;
    this.state = state;
    this.wording = new ReplacementText(chain, remote, state.outgoing().hasTokens());
  }

  /** Reads the warnings about administrative events on the connections with the given chains. */
  public static Governance read(ConnectionReader access, List<RsmId> remotes) throws IOException {
    AlgorandChain chain = access.chain();
    BridgeReader.Globals globals = chain.reader().globals();
    Duration period = Duration.ofSeconds(globals.settings().noticeSeconds());
    List<Notice> notices = new ArrayList<>();
    for (RsmId remote : remotes) {
      access
          .connection(remote)
          .ifPresent(state ->
              notices.addAll(new GovernanceNotices(chain.id(), remote, state).all(period)));
    }
    AlgorandChain.oldContracts(globals).ifPresent(old -> notices.add(old.notice()));
    notices.sort(Comparator.comparing(Notice::kind));
    return new Governance(VERSION, notices);
  }

  List<Notice> all(Duration noticePeriod) {
    List<Notice> notices = new ArrayList<>();
    if (state.outgoing().isAnnounced()) {
      notices.add(wording.announcement(replacement(noticePeriod), state.blockTime()));
    }
    if (state.outgoing().isAnnouncedThere()) {
      String text = wording.remoteAnnouncement();
      notices.add(new Notice(Kind.REMOTE_REPLACEMENT, Optional.of(remote), Optional.empty(), text));
    }
    if (state.expiresWithin(Notice.EXPIRY_WARNING)) {
      notices.add(Notice.expiry(remote, state.trustedUntil(), state.isExpired()));
    }
    state
        .ownSetExpiredAt()
        .ifPresent(
            end -> notices.add(Notice.ownSetExpiry(chain, remote, end, wording.hasTokens())));
    state
        .pausedUntil()
        .map(end ->
            notice(
                Kind.PAUSE,
                end,
                (wording.hasTokens() ? "messages, transfers and payouts" : "messages")
                    + " to and from "
                    + chainLabel(remote)
                    + " are paused until "
                    + end))
        .ifPresent(notices::add);
    state
        .heldUntil()
        .map(end ->
            notice(
                Kind.PAUSE,
                end,
                ("payouts from "
                        + chainLabel(remote)
                        + " and deposits to it are paused until "
                        + end)
                    + " by the administrator, who can prolong that"))
        .ifPresent(notices::add);
    notices.addAll(StreamTerms.notices(chain, remote, state.outgoing(), state.blockTime()));
    return notices;
  }

  private ReplacementNotice replacement(Duration noticePeriod) {
    StreamBox stream = state.outgoing();
    return stream.isAnnounced()
        ? OutboxNotice.of(chain, remote, stream, noticePeriod.toSeconds(), state.blockTime())
            .announced()
        : ReplacementNotice.none(stream.isAnnouncedThere());
  }

  private Notice notice(Kind kind, Instant time, String text) {
    return new Notice(kind, Optional.of(remote), Optional.of(time), text);
  }

  /** Reads a chain's trust in the validator set of a connected chain. */
  public static SetTrust trust(ConnectionReader access, RsmId remote) throws IOException {
    AlgorandChain chain = access.chain();
    ConnectionState state =
        access
            .connection(remote)
            .orElseThrow(() ->
                new IOException(
                    chainLabel(chain.id()) + " is not connected to " + chainLabel(remote)));
    BridgeReader.Globals globals = chain.reader().globals();
    Duration period = Duration.ofSeconds(globals.settings().noticeSeconds());

    return new SetTrust(
        chain.id(),
        remote,
        Optional.of(state.trustedUntil()),
        state.isExpired(),
        state.ownSetExpiredAt(),
        new GovernanceNotices(chain.id(), remote, state).replacement(period),
        AlgorandChain.oldContracts(globals));
  }
}
