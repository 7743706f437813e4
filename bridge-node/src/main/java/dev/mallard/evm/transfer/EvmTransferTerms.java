package dev.mallard.evm.transfer;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.ExpiringCache;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.evm.client.RemoteSetStatus;
import dev.mallard.family.quote.Inbound;
import dev.mallard.family.quote.Outbound;
import dev.mallard.family.quote.PendingRead;
import dev.mallard.family.quote.SetTrust;
import dev.mallard.family.quote.TransferTerms;
import dev.mallard.family.token.TokenId;
import dev.mallard.guide.OldContracts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An EVM chain's terms for transfers. Those that depend on no account or amount are cached. */
final class EvmTransferTerms implements TransferTerms {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final int ENTRIES_MAX = 256;

  private final DeployedChain chain;
  private final ExpiringCache<RsmId, SetTrust> sets = cache();
  private final ExpiringCache<Key, Optional<Outbound>> outbound = cache();
  private final ExpiringCache<Key, Optional<Inbound>> inbound = cache();

  private record Key(RsmId remote, TokenId token) {}

  EvmTransferTerms(DeployedChain chain) {
    this.chain = chain;
  }

  private static <K, V> ExpiringCache<K, V> cache() {
    return new ExpiringCache<>(TTL, ENTRIES_MAX, System::nanoTime);
  }

  @Override
  public String family() {
    return chain.file().family();
  }

  @Override
  public boolean supportsCalls() {
    return true;
  }

  @Override
  public PendingRead<SetTrust> trust(RsmId remote) {
    return IoFuture.start(() -> sets.get(remote, () -> readTrust(remote)))::get;
  }

  @Override
  public Optional<Outbound> outbound(RsmId destination, BridgeAddress token) throws IOException {
    return outbound.get(
        new Key(destination, new TokenId(chain.id(), token)),
        () -> EvmOutbound.read(chain, destination, token));
  }

  @Override
  public Optional<Inbound> inbound(RsmId source, Outbound sent) throws IOException {
    return inbound.get(new Key(source, sent.origin()), () -> EvmInbound.read(chain, source, sent));
  }

  private SetTrust readTrust(RsmId remote) throws IOException {
    RemoteSetStatus set = RemoteSetStatus.read(chain, BigInteger.valueOf(remote.value()));
    ContractsVersion version = set.version();
    String name = version.protectsHolders() ? version.toString() : "1";
    return new SetTrust(
        chain.id(),
        remote,
        Optional.of(set.end()).filter(_ -> set.isExpired()).map(ChainTime::instant),
        version.has(ContractsFeature.OWN_SET_EXPIRY) ? ownSetExpiry(set) : Optional.empty(),
        set.notice().readyAt().map(ChainTime::instant),
        set.notice().lapsesAt().filter(_ -> set.isLapsed()).map(ChainTime::instant),
        set.notice().isOnlyRemote(),
        version.has(ContractsFeature.SHARED_NOTICE),
        OldContracts.of(name, version.weaknesses()));
  }

  /** Returns when this chain's last set that the remote chain has confirmed expired, if it has. */
  private Optional<Instant> ownSetExpiry(RemoteSetStatus set) throws IOException {
    IoFuture<BigInteger> pendingEnd =
        IoFuture.start(chain.outbox().confirmedSetExpiry(set.remote()));
    BigInteger now = ChainTime.now(chain.chain());
    BigInteger end = pendingEnd.get();
    // The expiry matters only once the Inbox has accepted the remote chain as a source.
    boolean isExpired = set.end().signum() > 0 && end.signum() > 0 && now.compareTo(end) > 0;
    return isExpired ? Optional.of(ChainTime.instant(end)) : Optional.empty();
  }
}
