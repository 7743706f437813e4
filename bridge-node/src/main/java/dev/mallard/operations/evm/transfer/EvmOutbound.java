package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * The terms under which an EVM chain sends one token to one chain, over the TokenBridge or a route.
 */
public record EvmOutbound(
    DeployedChain source,
    TokenId origin,
    boolean needsApproval,
    BigInteger arrivalGas,
    boolean isPaused) {
  private static final String GAS_LIMIT_OUTSIDE =
      Hash.sha3String("GasLimitOutside(uint256,uint256,uint256)").substring(0, 10);

  static Optional<EvmOutbound> read(DeployedChain source, RsmId to, BridgeAddress token)
      throws IOException {
    BigInteger destination = BigInteger.valueOf(to.value());
    IoFuture<Boolean> isRegistered = source.start(source.bridgeReader().isHome(token));
    IoFuture<Boolean> isBridgePaused = source.start(source.bridgeReader().isPaused(destination));
    IoFuture<Boolean> isOutboxPaused = source.start(source.outboxReader().isPaused(destination));
    IoFuture<Long> arrivalGas = source.start(source.bridgeReader().arrivalGas(destination));
    Optional<TokenId> home = source.read(source.bridgeReader().homeOf(token));
    if (home.isEmpty()) {
      return Optional.empty();
    }
    TokenId origin = home.get();
    boolean isReturn = origin.chain().equals(to);
    if (!isReturn && !(origin.chain().equals(source.id()) && isRegistered.get())) {
      return Optional.empty();
    }
    return Optional.of(
        new EvmOutbound(
            source,
            origin,
            // An approval is needed only for an ERC-20 token that leaves its origin chain, which
            // the bridge pulls into escrow. It burns a wrapped token without one.
            !isReturn && !token.equals(BridgeAddress.ZERO),
            BigInteger.valueOf(arrivalGas.get()),
            isOutboxPaused.get()
                || (isBridgePaused.get() && !passesPause(source, destination, token))));
  }

  /**
   * Starts the reads of a quote.
   *
   * @param obstacles finds the warnings that are specific to the TokenBridge or the route, given
   *     the sender's funds
   */
  public Outbound quote(
      TransferRequest request,
      int accountBytes,
      IoFuture<SetTrust> trust,
      IoFunction<Outbound.Cost, List<Finding>> obstacles) {
    Optional<AccountAddress> recipient =
        request
            .recipient()
            .filter(_ -> request.data().isEmpty() && accountBytes == BridgeAddress.ADDRESS_BYTES);
    return new Outbound(
        source.file().family(),
        origin,
        request.amount(),
        new TokenSender(source).carrier(request),
        arrivalGas,
        isPaused,
        IoFuture.start(() ->
            recipient.isPresent() && source.chain().isContract(recipient.get().address().toHex())),
        trust,
        IoFuture.start(() -> {
          Outbound.Cost cost = cost(request, accountBytes);
          return cost.after(obstacles.apply(cost));
        }));
  }

  private Outbound.Cost cost(TransferRequest request, int accountBytes) throws IOException {
    boolean carriesAccount = accountBytes > BridgeAddress.ADDRESS_BYTES;
    long callGas = carriesAccount ? TokenSender.CALL_GAS_MIN : request.callGas();
    long dataBytes = carriesAccount ? accountBytes : request.data().size();
    TokenSender calls = new TokenSender(source);
    IoFuture<BigInteger> fee = IoFuture.start(() -> calls.fee(request, callGas, dataBytes));
    Optional<BridgeAddress> sender = request.sender().map(AccountAddress::address);
    var wei = IoFuture.start(sender, account -> source.balance(BridgeAddress.ZERO, account));
    var balance =
        request.isNativeToken()
            ? wei
            : IoFuture.start(sender, holder -> source.balance(request.token(), holder));

    var allowance =
        IoFuture.start(
            sender.filter(_ -> needsApproval),
            owner ->
                source.read(
                    new Erc20Reader(request.token()).allowance(owner, calls.carrier(request))));

    QuoteWarnings warnings = new QuoteWarnings(request.stream());

    Optional<Quote.Price> price =
        warnings
            .fee(fee)
            .map(quoted ->
                new Quote.Price(quoted, TokenSender.value(quoted, request.nativeAmount())));
    Optional<BigInteger> funds = wei.get();
    if (!request.isNativeToken() && isBelow(balance.get(), request.amount())) {
      warnings.insufficientTokens();
    }
    if (funds.isPresent()) {
      // Without a price, the balance must still cover the amount.
      Quote.Price due = price.orElse(new Quote.Price(BigInteger.ZERO, request.nativeAmount()));
      warnings.checkNativeBalance(funds.get(), due, request.nativeAmount(), source.currency());
    }
    Optional<Quote.Call> call =
        request
            .recipient()
            .filter(account -> carriesAccount && account.bytes().size() == accountBytes)
            .map(account ->
                new Quote.Call(account.address(), callGas, account.bytes().toHexString()));
    return new Outbound.Cost(price, balance.get(), allowance.get(), call, warnings.found());
  }

  private static boolean isBelow(Optional<BigInteger> balance, BigInteger needed) {
    return balance.isPresent() && balance.get().compareTo(needed) < 0;
  }

  /**
   * Returns whether the token can be sent although the source's TokenBridge is paused. Once the
   * guardian's pause has run out and only the administrator's prolongation remains, wrapped tokens
   * may return to their origin chain. The contract's {@code isPaused} does not tell the two phases
   * apart. The method therefore simulates a transfer with an invalid gas limit. The contract checks
   * the pause first, so a revert with {@code GasLimitOutside} shows that the pause does not apply.
   */
  private static boolean passesPause(
      DeployedChain source, BigInteger destination, BridgeAddress token) throws IOException {
    String zeroAddress = BridgeAddress.ZERO.toHex();
    BigInteger zero = BigInteger.ZERO;
    String data =
        source
            .bridgeCall(bridge ->
                bridge.send(
                    token.toHex(),
                    destination,
                    zeroAddress,
                    zero,
                    zero,
                    BigInteger.ONE,
                    new byte[0],
                    zeroAddress,
                    zero))
            .data();
    try {
      String _ = source.chain().call(source.file().bridge().toHex(), data);
      return false;
    } catch (RefusedException refused) {
      return Numeric.toHexString(refused.revertData()).startsWith(GAS_LIMIT_OUTSIDE);
    }
  }
}
