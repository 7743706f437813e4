package dev.mallard.evm.account;

import dev.mallard.config.input.Eip55;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.family.account.AccountClient;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Reads balances and pays externally owned accounts on an EVM chain. */
record EvmAccountClient(ChainClient chain) implements AccountClient {
  private static final long TRANSFER_GAS = 21_000;

  @Override
  public Optional<Long> id() {
    return Optional.of(chain.chainId());
  }

  @Override
  public String name() {
    return Long.toString(chain.chainId());
  }

  @Override
  public String network() {
    return name();
  }

  @Override
  public AccountClient.Balance balance(AccountKey key) throws IOException {
    return new AccountClient.Balance(
        chain.balance(key.secp256k1().address().toHex()), Optional.empty(), Optional.empty());
  }

  @Override
  public Plan planPayments(
      AccountKey payer,
      List<String> recipients,
      BigInteger amount,
      BiConsumer<String, String> onPaid)
      throws IOException {
    Wallet wallet = Wallet.open(chain, payer);
    List<Step> steps = new ArrayList<>();
    for (String to : recipients) {
      BridgeAddress recipient = Eip55.parse(to);
      if (chain.isContract(recipient.toHex())) {
        throw new IOException(
            to
                + " is a contract on chain "
                + chain.chainId()
                + ", where the tokens may be lost: use a wallet for it");
      }
      steps.add(
          new Step(
              "send " + chain.currency().exact(amount) + " to " + to + " on chain " + name(),
              TRANSFER_GAS,
              () -> onPaid.accept(to, chain.transfer(wallet, recipient.toHex(), amount))));
    }
    return new Plan(wallet, amount.multiply(BigInteger.valueOf(steps.size())), steps);
  }

  @Override
  public void close() {
    chain.close();
  }
}
