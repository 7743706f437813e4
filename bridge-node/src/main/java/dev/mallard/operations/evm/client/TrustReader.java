package dev.mallard.operations.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.LAPSING_NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.OWN_SET_EXPIRY;
import static dev.mallard.chain.evm.ContractsFeature.SHARED_NOTICE;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads a chain's trust in a remote validator set, with only the views that its contracts' version
 * has.
 */
public final class TrustReader {
  private TrustReader() {}

  /**
   * Reads the trusting period of a remote validator set, and any announcement that the set will be
   * replaced, as a block produced now would see them.
   */
  public static SetTrust read(DeployedChain chain, RsmId remote) throws IOException {
    BigInteger number = BigInteger.valueOf(remote.value());
    IoFuture<BigInteger> pendingNow = IoFuture.start(() -> ChainTime.now(chain.chain()));
    IoFuture<Optional<Instant>> pendingEnd = IoFuture.start(() -> chain.trustedUntil(remote));
    ContractsVersion version = chain.version();
    Instant now = ChainTime.instant(pendingNow.get());
    ReplacementNotice notice = notice(chain, version, remote, now);
    Optional<Instant> end = pendingEnd.get();

    // The expiry of the local validator set on the remote chain matters only once the local Inbox
    // has accepted the remote chain as a source.
    Optional<Instant> ownEnd =
        version.has(OWN_SET_EXPIRY) && end.isPresent()
            ? timeIfSet(chain.read(chain.outboxReader().confirmedSetExpiry(number)))
            : Optional.empty();
    return new SetTrust(
        chain.id(),
        remote,
        end,
        end.filter(now::isAfter).isPresent(),
        ownEnd.filter(now::isAfter),
        notice,
        OldContracts.of(
            version.protectsHolders() ? version.toString() : "1", version.weaknesses()));
  }

  /**
   * Reads only the announcement that the remote validator set will be replaced, as it stands at the
   * time {@code now}.
   */
  public static ReplacementNotice notice(
      DeployedChain chain, ContractsVersion version, RsmId remote, Instant now) throws IOException {
    BigInteger number = BigInteger.valueOf(remote.value());
    // isUnderNotice is true if either chain has announced a replacement, so it is read first. In
    // the opposite order, a local announcement made between the two calls would look like one by
    // the remote chain.
    boolean isUnderNotice =
        version.has(SHARED_NOTICE) && chain.read(chain.outboxReader().isUnderNotice(number));
    BigInteger ready =
        version.has(NOTICE)
            ? chain.read(chain.outboxReader().replacementOf(number)).readyAt()
            : BigInteger.ZERO;
    if (ready.signum() == 0) {
      return ReplacementNotice.none(isUnderNotice);
    }
    Optional<Instant> lapsesAt =
        version.has(LAPSING_NOTICE)
            ? timeIfSet(ready.add(chain.read(chain.outboxReader().replacementSeconds())))
            : Optional.empty();
    return ReplacementNotice.announced(ChainTime.instant(ready), lapsesAt, now);
  }

  private static Optional<Instant> timeIfSet(BigInteger seconds) {
    return seconds.signum() == 0 ? Optional.empty() : Optional.of(ChainTime.instant(seconds));
  }
}
