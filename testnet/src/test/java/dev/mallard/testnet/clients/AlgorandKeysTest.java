package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bridge.algorand.client.AlgorandChain;
import dev.mallard.bridge.algorand.client.AlgorandChainFile;
import dev.mallard.bridge.algorand.client.AlgorandWallet;
import dev.mallard.bridge.family.Families;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.tx.Signer;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.keys.AlgorandMnemonic;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.testnet.localnet.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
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
    Path password = Files.writeString(temp.resolve("own.password"), "open sesame");
    Files.writeString(
        temp.resolve("own.json"),
        BridgeKeystore.encrypt(KEY, password, 1 << 4, new SecureRandom()));
    algod.fund(OWN, 100 * ALGO);
  }

  private void rekey(Signer account, Address authorizer) throws IOException {
    new GroupPlanner(algod.client(), account)
        .execute(List.of(Transaction.pay(account, account.address(), 0).withRekeyTo(authorizer)));
  }

  @Test
  void aMnemonicPaysOnlyOnAlgorandAndUntilItIsRekeyed() throws IOException {
    String show = "key show ./own.json --chain ./algorand.toml";
    cli.expect(0, show + " --chain ./evm.toml", "100 ALGO", "does not exist on chain " + EVM);
    cli.expect(0, SEND + AS_OWN, OWN.toString());
    Address escrow = bridge.algorand.tokens().client().address();
    cli.expect(1, SEND + " " + escrow + AS_OWN, "would be lost");

    String hex = FolderCli.key(1).address().toHex();
    String onEvm = "key send " + hex + " --amount 1 --chain ./evm.toml";
    String asRekeyed = bridge.asAdmin + " --account " + OWN;
    cli.expect(1, onEvm + AS_OWN, "Ed25519");
    cli.expect(1, onEvm + asRekeyed, "--account names an Algorand account");
    cli.expect(2, onEvm + bridge.asAdmin + " --account " + hex, "the family evm has none");
    cli.expect(1, SEND + asRekeyed + " --dry-run", "is not rekeyed");

    rekey(AlgorandWallet.signerOf(KEY), bridge.admin.address());
    cli.expect(1, SEND + AS_OWN, "was rekeyed to " + bridge.admin.address());
    cli.expect(0, show, "was rekeyed to " + bridge.admin.address());
    cli.expect(0, SEND + asRekeyed);
    assertEquals(2 * ALGO, algod.client().account(RECIPIENT).amount());
    assertEquals(98 * ALGO - 3_000, algod.client().account(OWN).amount());

    String deploy = "deploy --chain-id 7 --out ./7.toml --rpc " + bridge.algorand.file().rpc();
    cli.expect(0, deploy + asRekeyed, OWN.toString());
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
    cli.expect(0, "key import ./hd.json --mnemonic-file ./words --address " + account);
    algod.fund(account, 10 * ALGO);
    cli.expect(0, SEND + " --key ./hd.json --yes");
    assertEquals(9 * ALGO - 1_000, algod.client().account(account).amount());

    rekey(bridge.admin, account);
    cli.expect(
        0, "pause --key ./hd.json --yes --account " + bridge.admin.address(), "is paused until");
  }

  @Test
  void anAdministratorRekeyedToAMnemonicActsOnItsSide() throws IOException {
    rekey(bridge.admin, OWN);
    String asRekeyed = AS_OWN + " --account " + bridge.admin.address();
    cli.expect(1, "pause --at 4160" + bridge.asAdmin, "was rekeyed to " + OWN);
    cli.expect(1, "pause" + AS_OWN, "the guardian of chain 4160 is " + bridge.admin.address());

    cli.expect(
        75,
        "price --set --coin-value 0.01 --wei-per-gas 300000000000" + asRekeyed,
        "Still to do on chain " + EVM);
    assertEquals(300_000, bridge.algorand.reader().stream(EVM).orElseThrow().value().price());
    cli.expect(0, "pause" + asRekeyed, "is paused until", "Not paused for chain 4160");
    cli.expect(0, "resume --accept no-evidence" + asRekeyed, "is not paused");
    cli.expect(0, "council call Outbox.announceReplacement " + EVM + " --at 4160" + asRekeyed);
    cli.expect(0, "price --from 4160", "transfers pay the lowest price");
  }

  @Test
  void bothKindsOfAccountConnectAndSendTokens() throws IOException {
    String connect =
        "connect ./evm.toml ./algorand.toml --coin-value 200 --no-limit --accept shortened-delay";
    rekey(bridge.admin, OWN);
    String asRekeyed = AS_OWN + " --account " + bridge.admin.address();
    cli.expect(75, connect + asRekeyed);
    cli.expect(0, connect + bridge.asAdmin);
    cli.expect(0, connect + asRekeyed);
    long wrapped = bridge.algorand.tokens().token(ManualTokens.ETHER).orElseThrow().asset();

    String transfer = "transfer --from 4160 --to " + EVM + " --token native --amount 2";
    for (String sender : List.of(AS_OWN, asRekeyed)) {
      cli.expect(0, "token opt-in " + wrapped + sender);
      cli.expect(2, transfer + sender, "--recipient");
      cli.expect(0, transfer + " --recipient " + FolderCli.key(1).address().toHex() + sender);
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
    cli.expect(75, add + asAdmin);
    cli.expect(0, add + bridge.asAdmin);
    cli.expect(0, add + asAdmin);
    // The fixture delivers with the administrator's own key.
    rekey(AlgorandWallet.signerOf(KEY).signingFor(bridge.admin.address()), bridge.admin.address());

    AlgorandWallet holder = bridge.algorand.wallet(new UnrecordedKey(KEY));
    asset.give(holder.signer(), ALGO);
    BigInteger before = asset.balance(issuer.address());
    MessageId id = tokens.sendToEvm(holder, asset.id(), ALGO, bridge.evm.chain().file().bridge());
    asset.freeze(OWN, true);
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
    cli.expect(0, "claim" + AS_OWN, OWN + " is frozen");

    rekey(holder.signer(), bridge.admin.address());
    String asHolder = bridge.asAdmin + " --account " + OWN;
    String redirect = "release " + id + " --to " + issuer.address();
    cli.expect(0, "claim" + asHolder, OWN + " is frozen");
    cli.expect(1, redirect + bridge.asAdmin, "only its owner");
    cli.expect(1, redirect + AS_OWN, "was rekeyed");
    cli.expect(0, redirect + asHolder, "done: release payout");
    assertEquals(before.add(BigInteger.valueOf(ALGO)), asset.balance(issuer.address()));
  }

  @Test
  void aBondStaysWithItsAccountAfterRekeying() throws IOException {
    algod.fund(OWN, 1_000 * ALGO);
    cli.expect(
        0,
        "init --chain ./algorand.toml --remote ./evm.toml --dir ./node --endpoint 127.0.0.1:"
            + FreePorts.pick(1).getFirst()
            + " --rpc "
            + TokenUrl.with(algod.url(), algod.token()));
    String config = " --config ./node/node.toml";
    cli.expect(
        0,
        "validator join --bond 100 --fund 1" + config + AS_OWN,
        "done: register",
        "done: send 1 ALGO");

    rekey(AlgorandWallet.signerOf(KEY), bridge.admin.address());
    String asOwner = bridge.asAdmin + " --account " + OWN;
    cli.expect(1, "validator leave" + config + AS_OWN, "was rekeyed");
    cli.expect(
        1, "validator leave" + config + bridge.asAdmin, OWN + " has registered", "--account");
    cli.expect(0, "validator join --bond 101" + config + asOwner, "done: update the stake");
    cli.expect(0, "validator leave" + config + asOwner, "done: remove");
  }
}
