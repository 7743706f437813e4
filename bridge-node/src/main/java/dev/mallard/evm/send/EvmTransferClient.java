package dev.mallard.evm.send;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.transfer.OverdueCheck;
import dev.mallard.evm.transfer.TransferCalls;
import dev.mallard.evm.transfer.TransferPayout;
import dev.mallard.evm.transfer.TransferRequest;
import dev.mallard.evm.transfer.TransferSent;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.family.transfer.Party;
import dev.mallard.family.transfer.PayoutStatus;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.family.transfer.TransferClient;
import dev.mallard.family.transfer.TransferDraft;
import dev.mallard.family.transfer.TransferOrder;
import dev.mallard.guide.Quote;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Sends and finds the transfers of an EVM chain. */
record EvmTransferClient(DeployedChain chain) implements TransferClient {
  @Override
  public TransferDraft draft(TransferOrder order, Quote quote) {
    return new EvmTransferDraft(calls(order), order.recipient().text());
  }

  /** Between EVM chains, no term of the destination changes what is sent. */
  @Override
  public Optional<List<Quote.Warning>> localWarnings(TransferOrder order) throws IOException {
    return order.destination() instanceof ChainFile
        ? Optional.of(calls(order).localWarnings())
        : Optional.empty();
  }

  /** An address of more than 20 bytes travels as the data of a call ([AVM-7]). */
  private TransferCalls calls(TransferOrder order) {
    Party recipient = order.recipient();
    boolean carriesAccount = recipient.account().size() > BridgeAddress.ADDRESS_BYTES;
    TransferRequest request =
        new TransferRequest(
            order.token(),
            order.amount(),
            recipient.address(),
            order.deadlineSeconds(),
            carriesAccount ? TransferRequest.CALL_GAS_MIN : order.callGas(),
            carriesAccount ? recipient.account() : order.data());
    return new TransferCalls(chain, order.destination(), request, order.sender().address());
  }

  @Override
  public Plan optIn(AccountKey key, BridgeAddress token) throws IOException {
    return new Plan(Wallet.open(chain.chain(), key), BigInteger.ZERO, List.of());
  }

  @Override
  public Optional<List<SentTransfer>> find(String hash) throws IOException {
    return TransferSent.find(chain, hash.toLowerCase(Locale.ROOT));
  }

  @Override
  public String searchAdvice() {
    return "give the hash that a block explorer shows, not that of a Safe transaction or a user operation";
  }

  @Override
  public PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException {
    return TransferPayout.read(chain, id, executed.transaction());
  }

  @Override
  public Optional<Duration> overdue(MessageId id) throws IOException {
    return OverdueCheck.age(chain, id);
  }

  @Override
  public void close() {
    chain.close();
  }
}
