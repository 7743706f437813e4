package dev.mallard.operations.algorand.replace;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.flow.connect.ReplacementCheck;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/**
 * Plans the calls by which the administrator announces the replacement of a remote validator set,
 * withdraws that, or replaces the set once the notice period has passed.
 */
public record AlgorandReplacement(Deployment local, AlgorandChain chain, AlgorandWallet wallet) {
  private static final long NOTICE_MICROALGOS = 5_000;

  /**
   * An estimate of the fees for replacing a validator set, including the opcode budget for the
   * largest set.
   */
  private static final long RENEWAL_MICROALGOS = 50_000;

  /**
   * Plans the announcement that a remote validator set will be replaced, or fails with the reason
   * why the chain would refuse it.
   */
  public Plan planAnnouncement(RsmId remote) throws IOException {
    OutboxNotice.read(chain, remote).requireCanAnnounce();

    OutboxClient outbox = chain.apps().outbox();
    chain.requireAdmin(wallet.address(), outbox.id(), "announce_replacement(" + remote + ")");
    return plan(
        "announce the replacement of the validator set of " + chainLabel(remote),
        NOTICE_MICROALGOS,
        outbox.announceReplacement(wallet.signer(), remote));
  }

  /**
   * Plans the withdrawal of an announced replacement, or fails with the reason why the chain would
   * refuse it.
   */
  public Plan planWithdrawal(RsmId remote) throws IOException {
    OutboxNotice notice = OutboxNotice.read(chain, remote);
    notice.requireAnnounced();

    OutboxClient outbox = chain.apps().outbox();
    if (!notice.isLapsed()) {
      chain.requireAdmin(wallet.address(), outbox.id(), "withdraw_replacement(" + remote + ")");
    }
    return plan(
        "withdraw the announced replacement of the validator set of " + chainLabel(remote),
        NOTICE_MICROALGOS,
        outbox.withdrawReplacement(wallet.signer(), remote));
  }

  /**
   * Plans the replacement of the remote validator set by that chain's current one, or fails with
   * the reason why the chain would refuse it.
   */
  public Plan planRenewal(
      Chains chains, ChainDescriptor remote, List<StandingProof> proofs, boolean acceptsUnchecked)
      throws IOException {
    OutboxNotice.read(chain, remote.id()).requirePassed();
    Deployment source = chains.openUnchecked(remote);
    BigInteger epoch = BigInteger.valueOf(source.registry().finalSet().epoch().number());
    NamedTable set = new ReplacementCheck(local, source, acceptsUnchecked).verify(epoch, proofs);
    if (set.table().size() > StoredTable.VALIDATORS_MAX) {
      throw new IOException(
          (chainLabel(remote.id()) + " has " + set.table().size() + " validators,")
              + (" and Algorand can verify at most " + StoredTable.VALIDATORS_MAX));
    }

    InboxClient inbox = chain.apps().inbox();
    chain.requireAdmin(
        wallet.address(),
        inbox.id(),
        "renew_table(" + remote.id() + ", " + set.toUpdate().toHexString() + ")");
    return plan(
        "replace the validator set of " + chainLabel(remote.id()) + " by that of epoch " + epoch,
        RENEWAL_MICROALGOS,
        inbox.renewTable(wallet.signer(), remote.id(), set.toUpdate()));
  }

  private Plan plan(String description, long microAlgos, Transaction call) {
    Step step =
        new Step(description, microAlgos, () -> false, wallet.group(chain.apps(), List.of(call)));
    return wallet.plan(chain.id().toString(), List.of(step));
  }
}
