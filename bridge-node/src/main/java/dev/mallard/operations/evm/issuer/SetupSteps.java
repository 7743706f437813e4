package dev.mallard.operations.evm.issuer;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The steps that deploy and fund a route or a gas pool. A repeated command does not deploy or pay
 * twice.
 */
public final class SetupSteps {

  private SetupSteps() {}

  /** Adds a contract's address to its chain's file, unless the file already has it. */
  @FunctionalInterface
  public interface Recorder {
    void record(RsmId chain, BridgeAddress contract) throws IOException;
  }

  /** Reads an amount from a chain. */
  @FunctionalInterface
  interface Level {
    BigInteger read() throws IOException;
  }

  /**
   * Returns the contract that an interrupted run of this command has created but not listed,
   * however long ago. A command creates at most one contract on each chain.
   */
  static Optional<BridgeAddress> createdEarlier(Wallet wallet) throws IOException {
    Optional<TransactionRecord> creation =
        wallet
            .history()
            .newest(Wallet.CREATION_LABEL)
            .filter(sent -> sent.status() == TransactionRecord.Status.EXECUTED);
    return creation.isEmpty()
        ? Optional.empty()
        : Optional.of(
            BridgeAddress.fromHex(
                wallet.chain().awaitReceipt(creation.get().id()).getContractAddress()));
  }

  /** Refuses an account whose transactions are exported. */
  static void requireCanCreate(Wallet wallet, String roleOption) throws Refusal {
    wallet.requireSigner(
        "a Safe's batch cannot create a contract: first run this command with "
            + roleOption
            + " and the Safe's address, and with the --key of any funded account in place of --export and --account");
  }

  /** Returns a step that sends a contract what {@code level} lacks to reach {@code target}. */
  static Step funding(
      Wallet wallet, BridgeAddress contract, Level level, BigInteger target, String purpose)
      throws IOException {
    ChainClient chain = wallet.chain();
    BigInteger before = level.read();
    BigInteger missing = target.subtract(before).max(BigInteger.ZERO);
    Step.Check hasRisen = () -> level.read().compareTo(before) > 0;
    Work payment =
        wallet.raising("the balance", hasRisen, wallet.call(contract.toHex(), missing, "0x"));
    return new Step(
            "send " + chain.currency().exact(missing) + " to " + purpose,
            () -> level.read().compareTo(target) >= 0,
            payment)
        .sending(missing);
  }
}
