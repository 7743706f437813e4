package dev.mallard.chain.algorand.internal.transactions.calls;

import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.evm.KeyProof;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the calls that accounts may make to a StakeRegistry. A method that returns a list returns
 * a payment, followed by the call that it pays for.
 */
public record RegistryClient(long id) {
  private static final AbiMethod CREATE =
      AbiMethod.of("create(uint64," + RegistryRules.LAYOUT + ")void");
  private static final AbiMethod INITIALIZE = AbiMethod.of("initialize(pay)void");
  private static final AbiMethod REGISTER =
      AbiMethod.of("register(pay,byte[20],string,byte[64])void");
  private static final AbiMethod ADD_STAKE = AbiMethod.of("add_stake(pay,byte[20])void");
  private static final AbiMethod UPDATE_ENDPOINT =
      AbiMethod.of("update_endpoint(byte[20],string)void");
  private static final AbiMethod RESIGN = AbiMethod.of("resign(byte[20])void");
  private static final AbiMethod SHORTEN_UNBONDING =
      AbiMethod.of("shorten_unbonding(byte[20])void");
  private static final AbiMethod WITHDRAW = AbiMethod.of("withdraw(byte[20])void");
  private static final AbiMethod REPORT =
      AbiMethod.of("report(" + OutboxClient.ATTESTATION + ",byte[64])void");
  private static final AbiMethod ADMIT = AbiMethod.of("admit(byte[20])void");
  private static final AbiMethod LEAVE_OUT = AbiMethod.of("leave_out(byte[20])void");
  private static final AbiMethod ACTIVATE = AbiMethod.of("activate(pay,uint64,uint64)void");
  private static final AbiMethod AWAKE = AbiMethod.of("awake(byte[20])void");
  private static final AbiMethod END_EPOCH = AbiMethod.of("end_epoch(pay)void");
  private static final AbiMethod FORGET_TABLE = AbiMethod.of("forget_table(uint64)void");

  public static Transaction create(
      Generation generation, Signer sender, long outbox, RegistryRules rules) {
    return Transaction.create(
        sender, generation.registry().programs(), CREATE.encode(outbox, rules.fields()));
  }

  public List<Transaction> initialize(Signer sender, RegistryRules rules) {
    return INITIALIZE.payAndCall(sender, id, Deposits.registry(rules.validatorsMax()));
  }

  /** Returns the EIP-712 message with which a bridge key agrees that an owner registers it. */
  public byte[] keyProofText(RsmId chain, Address owner, BridgeAddress key) {
    return KeyProof.text(
        chain, ShortAddresses.ofApplication(id), ShortAddresses.ofAccount(owner), key);
  }

  /**
   * Bonds stake for a key, and pays {@link Deposits#BOND} on top of it.
   *
   * @param keyProof the key's signature of {@link #keyProofText}, in 64 bytes
   */
  public List<Transaction> register(
      Signer owner, BridgeAddress key, long stake, String endpoint, Bytes keyProof) {
    return REGISTER.payAndCall(
        owner, id, Math.addExact(stake, Deposits.BOND), key, endpoint, keyProof);
  }

  public List<Transaction> addStake(Signer owner, BridgeAddress key, long microAlgos) {
    return ADD_STAKE.payAndCall(owner, id, microAlgos, key);
  }

  public Transaction updateEndpoint(Signer owner, BridgeAddress key, String endpoint) {
    return UPDATE_ENDPOINT.call(owner, id, key, endpoint);
  }

  public Transaction resign(Signer owner, BridgeAddress key) {
    return RESIGN.call(owner, id, key);
  }

  public Transaction shortenUnbonding(Signer sender, BridgeAddress key) {
    return SHORTEN_UNBONDING.call(sender, id, key);
  }

  public Transaction withdraw(Signer owner, BridgeAddress key) {
    return WITHDRAW.call(owner, id, key);
  }

  /**
   * Slashes the signer of a false statement. A false accumulator needs {@link OutboxClient#noteAcc}
   * first.
   */
  public Transaction report(Signer sender, SignedStatement statement) {
    return REPORT.call(sender, id, OutboxClient.attestation(statement), statement.signature());
  }

  public Transaction admit(Signer admin, BridgeAddress key) {
    return ADMIT.call(admin, id, key);
  }

  public Transaction leaveOut(Signer admin, BridgeAddress key) {
    return LEAVE_OUT.call(admin, id, key);
  }

  /** Begins the first epoch, if the admitted keys have this number and this total stake. */
  public List<Transaction> activate(Signer admin, long validators, long totalStake) {
    return ACTIVATE.payAndCall(admin, id, Deposits.table(validators), validators, totalStake);
  }

  /** Sends a heartbeat. The sender must be the key's {@link BridgeKeyAccount}. */
  public Transaction awake(Signer keyAccount, BridgeAddress key) {
    return AWAKE.call(keyAccount, id, key);
  }

  /**
   * Ends the epoch, with the deposit for a set of all {@linkplain RegistryState#listed candidates}.
   */
  public List<Transaction> endEpoch(Signer sender, long candidates) {
    return END_EPOCH.payAndCall(sender, id, Deposits.table(candidates));
  }

  /** Deletes an expired validator set, and returns its deposit to the payer. */
  public Transaction forgetTable(Signer sender, Epoch epoch) {
    return FORGET_TABLE.call(sender, id, epoch);
  }
}
