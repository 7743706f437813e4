package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.keys.AlgorandMnemonic;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.Families;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs commands with imported mnemonics and rekeyed accounts, on a dev-mode algod and anvil. */
@Tag("clients")
final class AlgorandKeysTest extends ManualBridgeTestBase {
  private static final long ALGO = 1_000_000;
  private static final Ed25519Key KEY =
      AlgorandMnemonic.keys(
              "question vicious half afford object treat virus plug filter sample leave shrimp senior nut"
                  + " trick ready track sunny where insect lake wire breeze able vacuum")
          .findFirst()
          .orElseThrow();
  private static final Address OWN =
      Address.parse("6OOEJKF63FETWLRWZMGQXNFUE4UDFGHIS665H6L4RFTCCCBHEHZALXDB6A");
  private static final String AS_OWN = " --key ./own.json --yes";
  private static final Address RECIPIENT = new Address(Bytes32.repeat((byte) 7));
  private static final String SEND =
      "key send " + RECIPIENT + " --amount 1 --chain ./algorand.toml";

  @BeforeEach
  void writeKeystore() throws IOException {
    Accounts.keystore(temp, "own", KEY);
    algod.fund(OWN, 100 * ALGO);
  }

  private void rekey(Signer account, Address authorizer) throws IOException {
    new GroupPlanner(algod.client(), account)
        .execute(List.of(Transaction.pay(account, account.address(), 0).withRekeyTo(authorizer)));
  }

  @Test
  void aMnemonicPaysOnlyOnAlgorandAndUntilItIsRekeyed() throws IOException {
    String show = "key show ./own.json --chain ./algorand.toml";
    cli.run(show + " --chain ./evm.toml").succeeds("100 ALGO", "does not exist on chain " + EVM);
    cli.run(SEND + AS_OWN).succeeds(OWN.toString());
    Address escrow = bridge.algorand.tokens().client().address();
    cli.run(SEND + " " + escrow + AS_OWN).fails("would be lost");

    String hex = Accounts.key(1).address().toHex();
    String onEvm = "key send " + hex + " --amount 1 --chain ./evm.toml";
    String asRekeyed = bridge.asAdmin + " --account " + OWN;
    cli.run(onEvm + AS_OWN).fails("Ed25519");
    cli.run(onEvm + asRekeyed).fails("--account names an Algorand account");
    cli.run(onEvm + bridge.asAdmin + " --account " + hex).expect(2, "the family evm has none");
    cli.run(SEND + asRekeyed + " --dry-run").fails("is not rekeyed");

    rekey(AlgorandWallet.signerOf(KEY), bridge.admin.address());
    cli.run(SEND + AS_OWN).fails("was rekeyed to " + bridge.admin.address());
    cli.run(show).succeeds("was rekeyed to " + bridge.admin.address());
    cli.run(SEND + asRekeyed).succeeds();
    assertEquals(2 * ALGO, algod.client().account(RECIPIENT).amount());
    assertEquals(98 * ALGO - 3_000, algod.client().account(OWN).amount());

    String deploy = "deploy --chain-id 7 --out ./7.toml --rpc " + bridge.algorand.file().rpc();
    cli.run(deploy + asRekeyed).succeeds(OWN.toString());
    AlgorandChainFile deployed = (AlgorandChainFile) Families.read(temp.resolve("7.toml"));
    assertEquals(OWN, AlgorandChain.connect(deployed).reader().globals().admin());
  }

  @Test
  void anArc52AccountPaysAndSignsForARekeyedAdministrator() throws IOException {
    String words = "zoo ".repeat(23) + "vote";
    Address account =
        new Address(AlgorandMnemonic.keys(words).skip(1).findFirst().orElseThrow().publicKey());
    Files.writeString(temp.resolve("words"), words);
    Files.writeString(temp.resolve("hd.password"), "open sesame");
    cli.run("key import ./hd.json --mnemonic-file ./words --address " + account).succeeds();
    algod.fund(account, 10 * ALGO);
    cli.run(SEND + " --key ./hd.json --yes").succeeds();
    assertEquals(9 * ALGO - 1_000, algod.client().account(account).amount());

    rekey(bridge.admin, account);
    cli.run("pause --key ./hd.json --yes --account " + bridge.admin.address())
        .succeeds("is paused until");
  }

  @Test
  void anAdministratorRekeyedToAMnemonicActsOnItsSide() throws IOException {
    rekey(bridge.admin, OWN);
    String asRekeyed = AS_OWN + " --account " + bridge.admin.address();
    cli.run("pause --at 4160" + bridge.asAdmin).fails("was rekeyed to " + OWN);
    cli.run("pause" + AS_OWN).fails("the guardian of chain 4160 is " + bridge.admin.address());

    cli.run("price --set --coin-value 0.01 --wei-per-gas 300000000000" + asRekeyed)
        .isUnfinished("Still to do on chain " + EVM);
    assertEquals(300_000, bridge.algorand.reader().stream(EVM).orElseThrow().value().price());
    cli.run("pause" + asRekeyed).succeeds("is paused until", "Not paused for chain 4160");
    cli.run("resume --accept no-evidence" + asRekeyed).succeeds("is not paused");
    cli.run("council call Outbox.announceReplacement " + EVM + " --at 4160" + asRekeyed).succeeds();
    cli.run("price --from 4160").succeeds("transfers pay the lowest price");
  }

  @Test
  void bothKindsOfAccountConnectAndSendTokens() throws IOException {
    String connect =
        "connect ./evm.toml ./algorand.toml --coin-value 200 --no-limit --accept shortened-delay";
    rekey(bridge.admin, OWN);
    String asRekeyed = AS_OWN + " --account " + bridge.admin.address();
    cli.run(connect + asRekeyed).isUnfinished();
    cli.run(connect + bridge.asAdmin).succeeds();
    cli.run(connect + asRekeyed).succeeds();
    long wrapped = bridge.algorand.tokens().token(ManualTokens.ETHER).orElseThrow().asset();

    String transfer = "transfer --from 4160 --to " + EVM + " --token native --amount 2";
    for (String sender : List.of(AS_OWN, asRekeyed)) {
      cli.run("token opt-in " + wrapped + sender).succeeds();
      cli.run(transfer + sender).expect(2, "--recipient");
      cli.run(transfer + " --recipient " + Accounts.key(1).address().toHex() + sender).succeeds();
    }
    assertEquals(2, bridge.algorand.tokens().tickets(Bytes.EMPTY).size());
    assertTrue(algod.client().holding(OWN, wrapped).isPresent());
    assertTrue(algod.client().holding(bridge.admin.address(), wrapped).isPresent());
  }

  @Test
  void aRekeyedAdministratorAddsAnAssetWhoseHolderRedirectsARefund() throws IOException {
    ManualTokens tokens = new ManualTokens(bridge);
    Signer issuer = algod.newAccount(10 * ALGO);
    TestAsset asset = TestAsset.create(algod.client(), issuer, "USD");
    String add = "token add " + asset.id() + " --no-limit";
    String asAdmin = AS_OWN + " --account " + bridge.admin.address();
    rekey(bridge.admin, OWN);
    cli.run(add + asAdmin).isUnfinished();
    cli.run(add + bridge.asAdmin).succeeds();
    cli.run(add + asAdmin).succeeds();
    // Undo the rekeying, because the fixture signs its deliveries with the administrator's original
    // key.
    rekey(AlgorandWallet.signerOf(KEY).signingFor(bridge.admin.address()), bridge.admin.address());

    AlgorandWallet holder = bridge.algorand.wallet(new UnrecordedKey(KEY));
    asset.give(holder.signer(), ALGO);
    BigInteger before = asset.balance(issuer.address());
    MessageId id = tokens.sendToEvm(holder, asset.id(), ALGO, bridge.evm.chain().file().bridge());
    asset.freeze(OWN, true);
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
    cli.run("claim" + AS_OWN).succeeds(OWN + " is frozen");

    rekey(holder.signer(), bridge.admin.address());
    String asHolder = bridge.asAdmin + " --account " + OWN;
    String redirect = "release " + id + " --to " + issuer.address();
    cli.run("claim" + asHolder).succeeds(OWN + " is frozen");
    cli.run(redirect + bridge.asAdmin).fails("only its owner");
    cli.run(redirect + AS_OWN).fails("was rekeyed");
    cli.run(redirect + asHolder).succeeds("done: release payout");
    assertEquals(before.add(BigInteger.valueOf(ALGO)), asset.balance(issuer.address()));
  }

  @Test
  void aBondStaysWithItsAccountAfterRekeying() throws IOException {
    algod.fund(OWN, 1_000 * ALGO);
    cli.run(
            "init --chain ./algorand.toml --remote ./evm.toml --dir ./node --endpoint 127.0.0.1:"
                + FreePorts.pick(1).getFirst()
                + " --rpc "
                + TokenUrl.with(algod.url(), algod.token()))
        .succeeds();
    String config = " --config ./node/node.toml";
    cli.run("validator join --bond 100 --fund 1" + config + AS_OWN)
        .succeeds("done: register", "done: send 1 ALGO");

    rekey(AlgorandWallet.signerOf(KEY), bridge.admin.address());
    String asOwner = bridge.asAdmin + " --account " + OWN;
    cli.run("validator leave" + config + AS_OWN).fails("was rekeyed");
    cli.run("validator leave" + config + bridge.asAdmin)
        .fails(OWN + " has registered", "--account");
    cli.run("validator join --bond 101" + config + asOwner).succeeds("done: update the stake");
    cli.run("validator leave" + config + asOwner).succeeds("done: remove");
  }
}
