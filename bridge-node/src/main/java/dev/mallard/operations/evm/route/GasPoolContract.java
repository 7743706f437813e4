package dev.mallard.operations.evm.route;

import dev.mallard.chain.evm.internal.contracts.GasPoolReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.transfer.ArrivalSimulation;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.LacksGas;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Refused;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Succeeds;
import dev.mallard.operations.evm.transfer.GasShortage;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.GasPoolPort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.route.GasPoolTerms;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/** Reads a {@code GasPool}. Thread-safe. */
public final class GasPoolContract implements GasPoolPort {
  /** The usual gas of a purchase, at the gas costs of the Prague fork. */
  private static final long BUY_GAS = 250_000;

  private static final String ABOVE_REFUND_LIMIT =
      Hash.sha3String("AboveRefundLimit(uint256,uint256)").substring(0, 10);

  private final DeployedChain chain;
  private final BridgeAddress address;
  private final GasPoolReader contract;
  private final CachedReads reads;
  private volatile Optional<Compilation> build = Optional.empty();

  /** Creates the reader for a command, without sending a request. */
  public GasPoolContract(DeployedChain chain, BridgeAddress address) {
    this(chain, address, Access.COMMAND);
  }

  private GasPoolContract(DeployedChain chain, BridgeAddress address, Access access) {
    this.chain = chain;
    this.address = address;
    this.contract = new GasPoolReader(address);
    this.reads = new CachedReads(chain, access);
  }

  /** Returns the gas pools that a chain's file lists. */
  public static List<GasPoolContract> listed(DeployedChain chain, Access access) {
    return chain.file().applications().gasPools().stream()
        .map(address -> new GasPoolContract(chain, address, access))
        .toList();
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  @Override
  public boolean isGenuine() throws IOException {
    return build().isPresent();
  }

  private Optional<Compilation> build() throws IOException {
    if (build.isEmpty()) {
      build = reads.get("code", this::identify);
    }
    return build;
  }

  private Optional<Compilation> identify() throws IOException {
    return ContractBuild.identify(chain.chain().code(address.toHex()), "GasPool").stream()
        .filter(code -> code.address("outbox").equals(chain.file().outbox()))
        .filter(code -> code.address("inbox").equals(chain.file().inbox()))
        .map(code -> code.contract().compilation())
        .findFirst();
  }

  @Override
  public BridgeAddress sponsor() throws IOException {
    return reads.call(contract.sponsor());
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return Optional.of(reads.call(contract.peers(number(remote))))
        .filter(peer -> !peer.equals(BridgeAddress.ZERO));
  }

  @Override
  public GasPoolTerms terms(RsmId remote) throws IOException {
    BigInteger other = number(remote);
    var offer = reads.call(contract.offers(other));
    var caps = reads.call(contract.caps(other));
    return new GasPoolTerms(
        reads.call(contract.isPaused()),
        offer.rate(),
        ChainTime.instant(offer.expiresAt()),
        caps.purchaseMax(),
        caps.dailyMax(),
        reads.call(contract.leftToday(other, false)),
        reads.call(contract.available()));
  }

  @Override
  public long arrivalGas(RsmId destination) throws IOException {
    return reads.call(
        hasFixedArrivalGas()
            ? contract.defaultArrivalGas()
            : contract.arrivalGas(number(destination)));
  }

  @Override
  public boolean hasFixedArrivalGas() throws IOException {
    return isOf050();
  }

  private boolean isOf050() throws IOException {
    return build().filter(known -> known.release().equals("0.5.0")).isPresent();
  }

  @Override
  public Quote.GasOffer quote(RsmId destination, BigInteger amount) throws IOException {
    try {
      var cost = chain.read(contract.quote(number(destination), amount));
      BigInteger price = cost.price();
      if (isOf050() && price.compareTo(refundRoom(destination)) > 0) {
        throw aboveRefundRoom(destination);
      }
      BigInteger fee = cost.fee();
      BigInteger gas =
          chain.chain().feePerGas().multiply(BigInteger.valueOf(chain.chain().reprice(BUY_GAS)));
      return new Quote.GasOffer(
          address, amount, price, fee, TokenSender.value(fee, price), price.add(fee).add(gas));
    } catch (RefusedException refused) {
      throw Numeric.toHexString(refused.revertData()).startsWith(ABOVE_REFUND_LIMIT)
          ? aboveRefundRoom(destination)
          : new Refusal(refused);
    }
  }

  /**
   * Returns the highest price that the pool could still refund today, if all purchases in flight
   * failed too. For a pool of release 0.5.0 it is a lower bound, because the purchases in flight to
   * all destinations are counted.
   */
  public BigInteger refundRoom(RsmId destination) throws IOException {
    return isOf050()
        ? reads
            .call(contract.leftToday(number(destination), true))
            .subtract(reads.call(contract.held()))
            .max(BigInteger.ZERO)
        : reads.call(contract.refundRoom(number(destination)));
  }

  private Refusal aboveRefundRoom(RsmId destination) throws IOException {
    return new Refusal(
        ("on " + chain.file().label() + " it could refund only ")
            + (chain.currency().exact(refundRoom(destination)) + " more today, which is less than")
            + " the price; that amount grows when purchases in flight arrive, and at 00:00 UTC");
  }

  @Override
  public void requirePayout(
      RsmId source, GasPoolPort peer, Optional<BridgeAddress> recipient, BigInteger amount)
      throws IOException {
    new PoolPayout(chain, address, source, peer).require(recipient, amount);
  }

  @Override
  public ContractCall purchase(
      Quote.GasOffer offer, ChainDescriptor destination, AccountAddress recipient) {
    return new ContractCall(
        ("buy " + destination.currency().exact(offer.amount()) + " for " + recipient.plain())
            + (" on " + destination.label() + " from the gas pool " + address.toHex()),
        address,
        offer.value(),
        EncodedCall.toGasPool(
                address,
                pool ->
                    pool.buy(
                        number(destination.id()),
                        recipient.address().toHex(),
                        offer.amount(),
                        offer.price(),
                        BigInteger.ZERO))
            .data(),
        BUY_GAS);
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }

  /** Simulates how a gas pool pays a purchase that its peer has sold. */
  record PoolPayout(
      DeployedChain destination, BridgeAddress pool, RsmId source, GasPoolPort seller) {
    /**
     * Throws a {@link Refusal} if a simulation shows that this pool would fail to pay out a
     * purchase. The simulation has the gas that the selling pool gives a purchase.
     */
    void require(Optional<BridgeAddress> recipient, BigInteger amount) throws IOException {
      Address account = new Address(recipient.orElse(ArrivalSimulation.NEW_ACCOUNT).toHex());
      // The last two fields are the buyer and the price. The payout ignores them, so they are
      // filled with placeholders.
      String payload =
          FunctionEncoder.encodeConstructor(
              List.of(account, new Uint256(amount), account, new Uint256(amount)));
      long gas = seller.arrivalGas(destination.id());
      ArrivalSimulation simulation =
          new ArrivalSimulation(
              destination, source, seller.address(), pool, /* readsRemoteSet= */ true);
      switch (simulation.run(Bytes.fromHexString(payload), gas, Carrier.Kind.GAS_POOL.gasMax())) {
        case Succeeds _ -> {}
        case LacksGas(long needed) -> {
          Carrier carrier =
              new Carrier(
                  Carrier.Kind.GAS_POOL,
                  new StreamId(source, destination.id()),
                  seller.address(),
                  seller.hasFixedArrivalGas());
          GasShortage shortage = new GasShortage(destination, carrier, gas, needed);
          throw new Refusal(shortage.cause(recipient.isPresent()) + "; " + shortage.remedy());
        }
        case Refused refused -> {
          // An expired validator set is no reason to refuse: the purchase waits until the set is
          // replaced, and the user gets a separate warning about it.
          if (!refused.error().equals("RemoteSetExpired")) {
            throw new Refusal("on " + destination.file().label() + ", " + refused.reason());
          }
        }
      }
    }
  }
}
