package dev.mallard.evm.send;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.transfer.Transfer;
import dev.mallard.evm.transfer.TransferCalls;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.transfer.ContractCall;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.family.transfer.TransferDraft;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A transfer from an EVM chain. Its plan makes exactly the calls that it has listed. */
final class EvmTransferDraft implements TransferDraft {
  private final TransferCalls builder;
  private final String recipient;
  private List<ContractCall> listed = List.of();
  private @Nullable Transfer transfer;

  EvmTransferDraft(TransferCalls builder, String recipient) {
    this.builder = builder;
    this.recipient = recipient;
  }

  @Override
  public Optional<TransferDraft.Fee> fee() throws IOException {
    BigInteger wei = builder.fee();
    return Optional.of(
        new TransferDraft.Fee(
            wei,
            ("The fee is " + builder.source().currency().exact(wei))
                + "; twice that is sent, and the excess is returned at once. Gas is extra."));
  }

  @Override
  public List<ContractCall> calls() throws IOException {
    if (listed.isEmpty()) {
      listed = List.copyOf(builder.list(recipient));
    }
    return listed;
  }

  @Override
  public Plan plan(AccountKey key, Consumer<String> progress) throws IOException {
    ChainClient client = builder.source().chain();
    WritableChain source =
        new WritableChain(builder.source().file(), client, Wallet.open(client, key));
    transfer = new Transfer(source, builder.destination(), builder.request());
    return transfer.plan(calls());
  }

  @Override
  public SentTransfer sent() {
    return Objects.requireNonNull(transfer).sent();
  }
}
