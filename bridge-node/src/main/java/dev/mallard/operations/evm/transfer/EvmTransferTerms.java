package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.InboxPort;
import dev.mallard.operations.family.model.ExpiringCache;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads an EVM chain's terms for transfers, such as pauses and rate limits. For requests of third
 * parties, the terms that depend on no account or amount are cached.
 */
public final class EvmTransferTerms {
  /** How long terms are cached for third parties. */
  public static final Duration TTL = Duration.ofSeconds(5);

  private static final int ENTRIES_MAX = 256;

  private final DeployedChain chain;
  private final InboxPort inbox;
  private final ExpiringCache<RsmId, SetTrust> sets;
  private final ExpiringCache<RsmId, BigInteger> returnFees;
  private final ExpiringCache<Key, Optional<EvmOutbound>> outbound;
  private final ExpiringCache<Key, Optional<EvmInbound>> inbound;

  private record Key(RsmId remote, TokenId token) {}

  public EvmTransferTerms(DeployedChain chain, InboxPort inbox, Access access) {
    Duration ttl = access == Access.THIRD_PARTIES ? TTL : Duration.ZERO;
    this.chain = chain;
    this.inbox = inbox;
    this.sets = new ExpiringCache<>(ttl, ENTRIES_MAX, System::nanoTime);
    this.returnFees = new ExpiringCache<>(ttl, ENTRIES_MAX, System::nanoTime);
    this.outbound = new ExpiringCache<>(ttl, ENTRIES_MAX, System::nanoTime);
    this.inbound = new ExpiringCache<>(ttl, ENTRIES_MAX, System::nanoTime);
  }

  /** Returns the source's part of a quote, or empty if the token cannot be sent to that chain. */
  public Optional<Outbound> outbound(TransferRequest request, int accountBytes) throws IOException {
    IoFuture<SetTrust> trust = trust(request.to());
    Optional<EvmOutbound> terms =
        outbound.get(
            new Key(request.to(), new TokenId(chain.id(), request.token())),
            () -> EvmOutbound.read(chain, request.to(), request.token()));
    return terms.isEmpty()
        ? Optional.empty()
        : Optional.of(terms.get().quote(request, accountBytes, trust, _ -> List.of()));
  }

  /** Returns the destination's part of a quote, or empty if the token is not registered here. */
  public Optional<Inbound> inbound(TransferRequest request, Outbound sent) throws IOException {
    IoFuture<SetTrust> trust = trust(request.from());
    Optional<EvmInbound> terms =
        inbound.get(
            new Key(request.from(), sent.origin()),
            () -> EvmInbound.read(chain, request.from(), sent.origin()));
    return terms.isEmpty()
        ? Optional.empty()
        : Optional.of(
            terms.get().quote(request, sent, trust, () -> returnFee(request.from(), sent)));
  }

  /**
   * Returns the fee for sending the token back to the remote chain. If that is not an EVM chain,
   * the fee includes a call, because the recipient's address travels as the call's data ([AVM-7]).
   */
  private BigInteger returnFee(RsmId remote, Outbound sent) throws IOException {
    boolean isEvm = sent.family().equals(chain.file().family());
    return returnFees.get(
        remote,
        () ->
            new TokenSender(chain)
                .fee(remote, isEvm ? 0 : TokenSender.CALL_GAS_MIN, isEvm ? 0 : Hash32.HASH_BYTES));
  }

  /** Starts to read this chain's trust in another chain's validator set. */
  public IoFuture<SetTrust> trust(RsmId remote) {
    return IoFuture.start(() -> sets.get(remote, () -> inbox.trust(remote)));
  }
}
