package dev.mallard.operations.evm.client;

import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TransactionClient.Versions;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.keys.WalletRpc;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.flow.send.SignedTransaction;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.web3j.utils.Numeric;

/**
 * Has an external wallet such as Frame sign and broadcast a recorded transaction. The hash is
 * unknown until the wallet has sent it, so only the recorded nonce keeps a repeated command from
 * executing it twice. What the wallet has sent is checked afterwards.
 */
record WalletSending(EvmTransactions port, WalletRpc wallet, TransactionPort.Recorder recorder) {
  /** Marks the id of a transaction whose hash the wallet has yet to return. */
  static final String ID_PREFIX = "request-";

  /**
   * The key under which a transaction's record holds the hash that the wallet has returned, until
   * that transaction has been verified on the chain node.
   */
  private static final String UNVERIFIED = "unverified";

  /** Returns the hash of a transaction that the wallet may have sent with another nonce. */
  static Optional<Hash32> unverified(TransactionRecord recorded) {
    return Optional.ofNullable(recorded.signed().content().get(UNVERIFIED))
        .filter(hash -> !hash.isEmpty())
        .map(Hash32::fromHex);
  }

  static boolean mayHavePaid(TransactionRecord recorded) {
    return recorded.kind() == TransactionRecord.Kind.PAYMENT && unverified(recorded).isPresent();
  }

  /** Sends a transaction through the wallet, as {@link TransactionPort#send} specifies. */
  TransactionRecord send(TransactionRecord recorded) throws IOException {
    try {
      boolean isWanted =
          recorded.status() == Status.SIGNED
              || (isUrgent() && recorded.status() == Status.MISSING)
              || port.chain().nonce(port.wallet().address()).longValueExact()
                  <= recorded.signed().slot();
      if (!isWanted || mayHavePaid(recorded)) {
        return await(recorded);
      }
      SignedTransaction sent =
          recorded
              .signed()
              .with(
                  UNVERIFIED, request(recorded, EvmTransactions.decode(recorded.signed())).toHex());
      boolean _ = recorder.record(sent); // Its ids are unchanged.
      return await(recorded.with(sent));
    } catch (TransactionPort.Dropped | Refusal decided) {
      throw decided;
    } catch (NotReplacedException outbid) {
      throw new TransactionPort.Dropped(outbid);
    } catch (IOException failure) {
      throw new UnconfirmedException(
          "with nonce " + recorded.signed().slot(), String.valueOf(failure.getMessage()));
    }
  }

  private boolean isUrgent() {
    return port.contention() == Contention.URGENT;
  }

  /**
   * Asks the wallet to send the transaction. If it is urgent and refused, this asks again with
   * higher fees, until it outbids the transaction with the same nonce in the mempool.
   */
  private Hash32 request(TransactionRecord recorded, Versions wanted) throws IOException {
    ChainClient chain = port.chain();
    Map<String, String> fields =
        essentials(port.wallet().address(), wanted.nonce(), wanted.template());
    fields.put("chainId", quantity(chain.chainId()));
    fields.put("gas", quantity(wanted.template().gas()));
    if (chain.transactions().hasBaseFee()) {
      fields.put("maxFeePerGas", Numeric.encodeQuantity(wanted.feePerGas()));
      fields.put("maxPriorityFeePerGas", Numeric.encodeQuantity(wanted.priorityFee()));
    } else {
      fields.put("gasPrice", Numeric.encodeQuantity(wanted.feePerGas()));
    }
    chain.report("confirm the transaction in " + wallet + ", and keep its nonce " + wanted.nonce());
    try {
      Hash32 hash = wallet.sendTransaction(chain.chainId(), fields);
      chain.report("the wallet has sent transaction " + hash.toHex());
      return hash;
    } catch (WalletRpc.ErrorResponse refused) {
      // A request that the user has declined counts as dropped, unless it is a payment. A payment
      // keeps its nonce: after a lost connection, the user may have declined only a duplicate of a
      // request that the wallet has already sent.
      if (refused.isRejectedByUser()
          && recorded.status() == Status.SIGNED
          && recorded.kind() != TransactionRecord.Kind.PAYMENT) {
        throw new TransactionPort.Dropped(new Refusal(refused));
      }
      if (!isUrgent()) {
        throw refused;
      }
      Versions higher =
          chain
              .transactions()
              .nextOffer(port.signer(), wanted, String.valueOf(refused.getMessage()))
              .orElseThrow(() -> refused);
      chain.report("outbidding the transaction with nonce " + wanted.nonce());
      return request(recorded, higher);
    }
  }

  private TransactionRecord await(TransactionRecord recorded) throws IOException {
    ChainClient chain = port.chain();
    TransactionRecord known = recorded;
    TimedWait wait = port.receiptWait();
    do {
      boolean isNonceUsed = port.firstOpenSlot() > known.signed().slot();
      Optional<Hash32> hash = unverified(known);
      if (hash.isPresent()) {
        known = verify(known, hash.get());
      }
      if (chain.transactions().status(EvmTransactions.decode(known.signed()))
          instanceof SubmissionStatus.Mined mined) {
        return port.included(known, mined);
      }
      if (isNonceUsed && isUrgent()) {
        port.wallet().onNonceTaken(known.signed().slot());
        throw new TransactionPort.Dropped(
            new NonceTakenException("another transaction has used nonce " + known.signed().slot()));
      }
      // The user can speed the transaction up in the wallet, or cancel it.
      TransactionRecord found = isNonceUsed ? port.followNonce(known) : known.with(Status.UNKNOWN);
      if (found.status() != Status.UNKNOWN) {
        if (found.status() == Status.DROPPED || !recorder.record(found.signed())) {
          throw new TransactionPort.Dropped(
              new Refusal("another transaction has used nonce " + known.signed().slot()));
        }
        return found;
      }
    } while (wait.pause("waiting for a block to include it"));
    throw new IOException(
        unverified(known)
            .map(hash ->
                "the node has not seen the wallet's transaction "
                    + hash.toHex()
                    + ". If the wallet shows it as dropped or cancelled, pay again with a new --idempotency-key")
            .filter(_ -> recorded.kind() == TransactionRecord.Kind.PAYMENT)
            .orElse("no block includes it yet; the wallet can raise its fees"));
  }

  /**
   * Records the transaction that the wallet has sent, once the chain node shows it. Fails if it
   * differs from the requested transaction.
   */
  private TransactionRecord verify(TransactionRecord recorded, Hash32 hash) throws IOException {
    ChainClient chain = port.chain();
    Optional<EvmTransaction> found = chain.blocks().transaction(hash);
    if (found.isEmpty() || found.get().nonce().isEmpty()) {
      return recorded;
    }
    EvmTransaction sent = found.get();
    Versions wanted = EvmTransactions.decode(recorded.signed());
    long nonce = sent.nonce().orElseThrow().longValueExact();
    List<String> changed =
        WalletRequest.differences(
            essentials(port.wallet().address(), wanted.nonce(), wanted.template()),
            essentials(sent.from().toHex(), nonce, sent.call()));
    List<String> ids =
        Stream.concat(
                recorded.signed().ids().stream().filter(id -> !id.startsWith(ID_PREFIX)),
                Stream.of(hash.toHex()))
            .distinct()
            .toList();
    SignedTransaction actual =
        new SignedTransaction(nonce, ids, hash.toHex(), recorded.signed().content())
            .with(UNVERIFIED, "");
    // If only the nonce differs, the wallet has still made this call. It is recorded, so that a
    // repeated command does not make it again.
    if (changed.stream().allMatch("nonce"::equals) && !recorder.record(actual)) {
      throw new Refusal(
          wallet + " returned " + hash.toHex() + ", which is another recorded payment");
    }
    if (!changed.isEmpty()) {
      throw new Refusal(
          wallet
              + " changed the transaction's "
              + String.join(", ", changed)
              + ", and has sent it as "
              + hash.toHex()
              + ": check the account and the wallet");
    }
    return recorded.with(actual);
  }

  /** Returns the fields that the user must not change in the wallet. */
  private static Map<String, String> essentials(String from, long nonce, TransactionTemplate call) {
    Map<String, String> fields =
        new TreeMap<>(
            Map.of(
                "from",
                from,
                "nonce",
                quantity(nonce),
                "to",
                call.to(),
                "value",
                Numeric.encodeQuantity(call.value()),
                "data",
                Numeric.prependHexPrefix(call.data())));
    fields.remove("to", "");
    return fields;
  }

  private static String quantity(long number) {
    return Numeric.encodeQuantity(BigInteger.valueOf(number));
  }
}
