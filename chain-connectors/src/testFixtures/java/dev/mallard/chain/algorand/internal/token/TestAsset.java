package dev.mallard.chain.algorand.internal.token;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/** An asset whose issuer holds every role. */
public record TestAsset(Algod algod, Signer issuer, long id) {
  /** Creates an asset with 6 decimals and the largest total. */
  public static TestAsset create(Algod algod, Signer issuer, String symbol) throws IOException {
    MsgpackMap params =
        MsgpackMap.EMPTY
            .with("t", -1L)
            .with("dc", 6L)
            .with("un", symbol)
            .with("an", symbol + " token");
    for (String role : List.of("m", "f", "c")) {
      params = params.withFixedBytes(role, issuer.address().bytes());
    }
    MsgpackMap fields = MsgpackMap.EMPTY.with("type", "acfg").with("apar", params);
    return new TestAsset(
        algod, issuer, run(algod, Transaction.ofFields(issuer, fields)).createdAsset());
  }

  /** Opts an account in, and pays it from the issuer's holding. */
  public void give(Signer account, long amount) throws IOException {
    run(
        algod,
        Transaction.optIn(account, id),
        Transaction.transferAsset(issuer, id, account.address(), BigInteger.valueOf(amount)));
  }

  /** Ends an account's opt-in, and moves its holding to the issuer. */
  public void optOut(Signer account) throws IOException {
    new GroupPlanner(algod, issuer).execute(List.of(optingOut(account, id, issuer.address())));
  }

  public static Transaction optingOut(Signer account, long asset, Address heir) {
    return Transaction.ofFields(
        account,
        MsgpackMap.EMPTY
            .with("type", "axfer")
            .with("xaid", asset)
            .withFixedBytes("arcv", heir.bytes())
            .withFixedBytes("aclose", heir.bytes()));
  }

  public void freeze(Address account, boolean isFrozen) throws IOException {
    asIssuer(
        MsgpackMap.EMPTY
            .with("type", "afrz")
            .with("faid", id)
            .withFixedBytes("fadd", account.bytes())
            .with("afrz", isFrozen));
  }

  public void clawBack(Address account, long amount) throws IOException {
    asIssuer(
        MsgpackMap.EMPTY
            .with("type", "axfer")
            .with("xaid", id)
            .with("aamt", amount)
            .withFixedBytes("asnd", account.bytes())
            .withFixedBytes("arcv", issuer.address().bytes()));
  }

  /** Destroys the asset, all of which the issuer must hold. */
  public void destroy() throws IOException {
    asIssuer(MsgpackMap.EMPTY.with("type", "acfg").with("caid", id));
  }

  public BigInteger balance(Address account) throws IOException {
    return algod.holding(account, id).map(Holding::amount).orElse(BigInteger.ZERO);
  }

  private void asIssuer(MsgpackMap fields) throws IOException {
    run(algod, Transaction.ofFields(issuer, fields));
  }

  private static ExecutedTransaction run(Algod algod, Transaction... calls) throws IOException {
    return new GroupPlanner(algod, calls[calls.length - 1].sender())
        .execute(List.of(calls))
        .getLast();
  }
}
