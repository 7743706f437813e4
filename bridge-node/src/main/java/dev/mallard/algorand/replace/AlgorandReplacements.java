package dev.mallard.algorand.replace;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.chain.algorand.internal.app.InboxClient;
import dev.mallard.chain.algorand.internal.app.OutboxClient;
import dev.mallard.chain.algorand.internal.app.StoredTable;
import dev.mallard.chain.algorand.internal.tx.Signer;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.family.Deployment;
import dev.mallard.family.Families;
import dev.mallard.family.Family;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.replace.ReplacementCheck;
import dev.mallard.family.replace.Replacements;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;

/** Algorand's operations for replacing a remote validator set after notice. */
public final class AlgorandReplacements implements Replacements {
  private static final long NOTICE_MICROALGOS = 5_000;

  /** Covers the opcode budget for the largest set. */
  private static final long RENEWAL_MICROALGOS = 50_000;

  @Override
  public Plan planAnnouncement(Deployment local, AccountKey caller, RsmId remote)
      throws IOException {
    Notice.read((AlgorandDeployment) local, remote).requireCanAnnounce();
    Caller account = new Caller(chain(local), caller);
    OutboxClient outbox = chain(local).apps().outbox();
    account.requireAdmin(outbox.id(), "announce_replacement(" + remote + ")");
    return account.plan(
        "announce the replacement of the validator set of chain " + remote,
        NOTICE_MICROALGOS,
        outbox.announceReplacement(account.signer(), remote));
  }

  @Override
  public Plan planWithdrawal(Deployment local, AccountKey caller, RsmId remote) throws IOException {
    Notice notice = Notice.read((AlgorandDeployment) local, remote);
    notice.requireAnnounced();
    Caller account = new Caller(chain(local), caller);
    OutboxClient outbox = chain(local).apps().outbox();
    if (!notice.isLapsed()) {
      account.requireAdmin(outbox.id(), "withdraw_replacement(" + remote + ")");
    }
    return account.plan(
        "withdraw the announced replacement of the validator set of chain " + remote,
        NOTICE_MICROALGOS,
        outbox.withdrawReplacement(account.signer(), remote));
  }

  @Override
  public Plan planRenewal(
      Deployment local, AccountKey caller, ChainDescriptor remote, Consumer<String> warnings)
      throws IOException {
    Notice.read((AlgorandDeployment) local, remote.id()).requirePassed();
    Family family = Families.of(remote);
    try (Deployment source = family.connections().view(remote)) {
      BigInteger epoch = BigInteger.valueOf(source.registry().finalSet().epoch().number());
      NamedTable set =
          new ReplacementCheck(local, source, family.replacements(), warnings).verify(epoch);
      if (set.table().size() > StoredTable.VALIDATORS_MAX) {
        throw new IOException(
            ("chain " + remote.id() + " has " + set.table().size() + " validators,")
                + (" and Algorand can verify at most " + StoredTable.VALIDATORS_MAX));
      }
      Caller account = new Caller(chain(local), caller);
      InboxClient inbox = chain(local).apps().inbox();
      account.requireAdmin(
          inbox.id(), "renew_table(" + remote.id() + ", " + set.toUpdate().toHexString() + ")");
      return account.plan(
          "replace the validator set of chain " + remote.id() + " by that of epoch " + epoch,
          RENEWAL_MICROALGOS,
          inbox.renewTable(account.signer(), remote.id(), set.toUpdate()));
    }
  }

  @Override
  public boolean isSlashed(Deployment local, BridgeAddress key) throws IOException {
    return chain(local).reader().bond(key).filter(bond -> bond.value().isSlashed()).isPresent();
  }

  private static AlgorandChain chain(Deployment view) throws IOException {
    return ((AlgorandDeployment) view).chain();
  }

  /** The account that makes a call. */
  private record Caller(AlgorandChain chain, AccountKey key) {
    Signer signer() {
      return chain.wallet(key).signer();
    }

    void requireAdmin(long application, String call) throws IOException {
      chain.requireAdmin(signer().address(), application, call);
    }

    Plan plan(String description, long microAlgos, Transaction call) {
      AlgorandWallet wallet = chain.wallet(key);
      Step step =
          new Step(
              description,
              microAlgos,
              () -> false,
              () -> wallet.execute(chain.apps(), List.of(call)));
      return wallet.plan(chain.id().toString(), List.of(step));
    }
  }
}
