package dev.mallard.testnet.signer;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.config.SecretFile;
import dev.mallard.contracts.TestToken;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.crypto.Keys;

/** Commands for a 2-of-3 account whose files goal signs and sends. */
@Tag("clients")
final class MultisignatureTest extends OneChain {
  private static final long ALGO = 1_000_000;
  private static final String FILES = " --chain ./evm.toml --chain ./algorand.toml";

  private DevAlgod algod;
  private GoalMultisig multisig;
  private String account;
  private String rpc;

  @BeforeEach
  void startAlgorand() throws IOException {
    Path home = Files.createDirectory(folder.resolve("algod"));
    algod = DevAlgod.start(home);
    multisig = new GoalMultisig(home);
    account = multisig.create();
    algod.fund(Address.parse(account), 1_000 * ALGO);
    SecretFile.write(folder.resolve("token"), algod.token());
    rpc = " --rpc " + algod.url() + " --rpc-token-file ./token";
  }

  @AfterEach
  void stopAlgorand() {
    algod.close();
    if (multisig != null) {
      multisig.close();
    }
  }

  @Test
  void aSafeAndAMultisignatureAccountAdministerABridge() throws Exception {
    TestSafe safe = TestSafe.create(chain);
    String deployer = " --yes --wallet " + anvil.rpcUrl() + " --account " + Accounts.address(0);
    String connect =
        "connect ./evm.toml ./algorand.toml --coin-value 10000 --limit 1000"
            + Choices.admit(10, 11);
    cli.run(
            "deploy --out ./evm.toml --rpc "
                + anvil.rpcUrl()
                + " --guardian "
                + safe.address
                + deployer)
        .succeeds();
    byMultisig("deploy --chain-id 4160 --out ./algorand.toml" + rpc);
    bySafe(safe, Story.setup(folder.resolve("a"), 10, "./evm.toml", "./algorand.toml"));
    byMultisig(Story.setup(folder.resolve("b"), 11, "./algorand.toml", "./evm.toml"));
    WritableChain evm =
        new WritableChain(ChainFile.read(folder.resolve("evm.toml")), chain, Wallet.open(chain, 0));
    Unrecorded.run(FirstEpoch.read(evm, Set.of()).plan());
    for (var contract : evm.guardedReaders().values()) {
      var call = EncodedCall.toBridge(contract.contract(), one -> one.setAdmin(safe.address));
      Unrecorded.run(evm.transaction(call));
    }

    // The exported file that admits the candidate validators is harmless, and may be discarded. The
    // file that begins the first epoch is irreversible, and may not.
    String exporting = connect + " --yes" + ExportLoop.options(account);
    multisig.execute(
        ExportLoop.file(cli.run(exporting + " --discard " + ExportLoop.file(cli.run(exporting)))));
    expect(
        1, exporting + " --discard " + ExportLoop.file(cli.run(exporting)), "cannot be discarded");
    for (int turn = 0; turn < 2; turn++) {
      byMultisig(connect);
      bySafe(safe, connect);
    }
    expect(0, connect + ExportLoop.options(account), "The chains are connected");
    String token =
        chain.deploy(
            evm.wallet(), TestToken.BINARY, List.of(new Utf8String("Test"), new Utf8String("T")));
    expect(
        0,
        "token add "
            + token
            + " --from 71 --limit 100 --dry-run"
            + FILES
            + ExportLoop.options(safe.address),
        "permanently allow deposits");
    for (String line :
        List.of(
            "token add " + token + " --from 71 --limit 100",
            "pause",
            "resume --accept no-evidence")) {

      byMultisig(line + FILES);
      bySafe(safe, line + FILES);
    }
    String limit = "token limit " + token + " --capacity 7 --per-day 7" + FILES;
    byMultisig(limit + " --to 4160");
    bySafe(safe, limit + " --to 71");
    announceAndWithdrawReplacements(safe);

    String slots = "token slots 90 --yes" + FILES + ExportLoop.options(account);
    expect(1, slots + " --discard " + ExportLoop.file(cli.run(slots)), "cannot be discarded");
    String pause =
        "pause --yes --at 71 --contract Inbox,Outbox" + FILES + ExportLoop.options(safe.address);
    Path pauses = ExportLoop.file(cli.run(pause));
    assertEquals(2, safe.read(pauses).size());
    safe.send(safe.signed(List.of(), 0));
    assertEquals(pauses, ExportLoop.file(cli.run(pause)));
    expect(
        1,
        connect + " --hand-over --yes" + ExportLoop.options(safe.address),
        "cannot create a contract");
    expect(
        2,
        "transfer --from 71 --amount 1 --idempotency-key a"
            + FILES
            + ExportLoop.options(safe.address),
        "give --recipient");
  }

  private void announceAndWithdrawReplacements(TestSafe safe) throws Exception {
    for (String call : List.of("announceReplacement", "withdrawReplacement")) {
      // The exported file is valid for one round, so the command is repeated only after that file
      // has expired.
      String line = "council call Outbox." + call + " 71 --at 4160 --valid-rounds 1" + FILES;
      complete(
          line,
          account,
          file -> {
            multisig.execute(file);
            algod.makeBlock();
          });
      bySafe(safe, "council call Outbox." + call + " 4160 --at 71" + FILES);
    }
  }

  @Test
  void rolesGoToASafeAndAMultisignatureAccountAndBack() throws Exception {
    TestSafe safe = TestSafe.create(chain);
    String deployer = Story.key(folder, "deployer", 0);
    var credentials = Wallet.testCredentials(0);
    Address onAlgorand = BridgeKeyAccount.address(BridgeAddress.fromHex(credentials.getAddress()));
    algod.fund(onAlgorand, 1_000 * ALGO);
    cli.run("deploy --out ./evm.toml --rpc " + anvil.rpcUrl() + deployer).succeeds();
    cli.run("deploy --chain-id 4160 --out ./algorand.toml" + rpc + deployer).succeeds();
    cli.run(Story.setup(folder.resolve("a"), 10, "./evm.toml", "./algorand.toml") + deployer)
        .succeeds();
    cli.run(Story.setup(folder.resolve("b"), 11, "./algorand.toml", "./evm.toml") + deployer)
        .succeeds();
    cli.run(
            "connect ./evm.toml ./algorand.toml --coin-value 10000 --limit 1000"
                + Choices.admit(10, 11)
                + deployer)
        .succeeds();

    expect(0, "role set admin " + safe.address + FILES + deployer, "a 2-of-3 Safe");
    bySafe(safe, "role set guardian " + safe.address + FILES);
    expect(0, "role show" + FILES, "guardian: " + safe.address);
    bySafe(safe, "role set admin " + credentials.getAddress() + FILES);
    expect(
        0,
        "role show" + FILES,
        "administrator: " + Keys.toChecksumAddress(credentials.getAddress()));

    cli.run("role set admin --allow-unverified " + account + FILES + deployer).succeeds();
    String hold = "council call TokenBridge.prolongPause 71 --at 4160" + FILES;
    Path tooLate =
        ExportLoop.file(cli.run(hold + " --yes --first-round 9000" + ExportLoop.options(account)));
    byMultisig(hold + " --discard " + tooLate);
    byMultisig("role set guardian " + account + FILES);
    expect(0, "role show" + FILES, "guardian: " + account);
    byMultisig("role set admin --allow-unverified " + onAlgorand + FILES);
    expect(0, "role show" + FILES, "administrator: " + onAlgorand);
  }

  @Test
  void aKeyDoesNotSilentlyPayWhatAnOutstandingFilePays() throws Exception {
    String key = Story.key(folder, "deployer", 0);
    Address payer = BridgeKeyAccount.address(BridgeAddress.fromHex(Accounts.address(0)));
    algod.fund(payer, 1_000 * ALGO);
    cli.run("deploy --out ./evm.toml --rpc " + anvil.rpcUrl() + key).succeeds();
    cli.run("deploy --chain-id 4160 --out ./algorand.toml" + rpc + key).succeeds();
    cli.run(Story.setup(folder.resolve("b"), 11, "./algorand.toml", "./evm.toml") + key).succeeds();
    cli.run(Story.setup(folder.resolve("a"), 10, "./evm.toml", "./algorand.toml") + key).succeeds();
    cli.run(
            "connect ./evm.toml ./algorand.toml --coin-value 10000 --limit 1000"
                + Choices.admit(10, 11)
                + key)
        .succeeds();

    cli.run(payment(payer.toString())).isUnfinished();
    String send = "key send " + multisig.members.getFirst() + " --amount 1" + rpc;
    expect(1, send + key + " --idempotency-key a", "other arguments");
    expect(1, send + key, "--idempotency-key a");

    for (String topUp : List.of("--fund 21", "--bond 11")) {
      String join = "validator join --config ./b/node.toml " + topUp;
      cli.run(join + " --yes --valid-rounds 1" + ExportLoop.options(payer)).isUnfinished();
      long balance = algod.client().account(payer).amount();
      expect(1, join + key, "could pay twice");
      assertEquals(balance, algod.client().account(payer).amount());
      algod.makeBlock();
      cli.run(join + key).succeeds();
      assertEquals(1, (balance - algod.client().account(payer).amount()) / ALGO);
    }
  }

  @Test
  void aPaymentHasOneFileUntilItsWindowEnds() throws Exception {
    String line = payment(account);
    Path expired = ExportLoop.file(cli.run(line + " --valid-rounds 2"));
    multisig.sign(expired, 1);
    assertThrows(IOException.class, () -> multisig.send(expired));
    byte[] partlySigned = Files.readAllBytes(expired);
    algod.makeBlock();
    assertEquals(expired, ExportLoop.file(cli.run(line)));
    assertArrayEquals(partlySigned, Files.readAllBytes(expired));
    algod.makeBlock();
    expect(1, line + " --first-round 1 --valid-rounds 1", "give a later --first-round");

    expect(1, line + " --first-round 2000000", "rounds after the current");
    long first = algod.client().status().lastRound() + 3;
    Path later = ExportLoop.file(cli.run(line + " --valid-rounds 1 --first-round " + first));
    assertRejected(expired, "txn dead");
    assertRejected(later, "txn dead");
    assertEquals(later, ExportLoop.file(cli.run(line)));
    algod.makeBlock();
    algod.makeBlock();
    multisig.send(later);
    algod.makeBlock();

    ObservedChain.Algorand observed = new ObservedChain.Algorand(algod);
    cli.observe(observed);
    observed.hide("/v2/(blocks|transactions/pending)/.*");
    expect(1, line, "could pay twice");
    observed.hide("/v2/transactions/pending/.*");
    expect(0, line, "has executed");
    expect(0, line, "has executed");
    assertPaidOnce();
  }

  @Test
  void aValidPaymentCannotBeDiscardedAndExcludesAnotherMachines() throws Exception {
    Path first = ExportLoop.file(cli.run(payment(account)));
    expect(1, payment(account) + " --discard " + first, "cannot be discarded");
    Files.move(folder.resolve("state"), folder.resolve("first-machine"));
    multisig.execute(ExportLoop.file(cli.run(payment(account))));
    assertRejected(first, "overlapping lease");
    assertPaidOnce();
  }

  @Test
  void aRekeyedAccountIsSignedForByItsAuthorizer() throws Exception {
    var rekeyed = algod.newAccount(10 * ALGO);
    String authorizer = multisig.members.getLast();
    algod.send(
        Transaction.pay(rekeyed, rekeyed.address(), 0)
            .withFee(1_000)
            .withRekeyTo(Address.parse(authorizer)));
    ExportLoop.complete(
            cli,
            payment(rekeyed.address().toString()),
            file -> {
              multisig.goal("clerk sign -i " + file + " -o " + file + " -S " + authorizer);
              multisig.send(file);
            })
        .succeeds();
    assertPaidOnce();
  }

  private String payment(String payer) {
    return "key send "
        + multisig.members.getFirst()
        + " --amount 1 --yes --idempotency-key a"
        + rpc
        + ExportLoop.options(payer);
  }

  private void assertPaidOnce() throws IOException {
    assertEquals(ALGO, algod.client().account(Address.parse(multisig.members.getFirst())).amount());
  }

  private void assertRejected(Path file, String reason) {
    String output = assertThrows(IOException.class, () -> multisig.execute(file)).getMessage();
    assertContains(output, reason);
  }

  private void byMultisig(String line) throws Exception {
    complete(line, account, multisig::execute);
  }

  private void bySafe(TestSafe safe, String line) throws Exception {
    complete(line, safe.address, safe::execute);
  }

  private void complete(String line, String payer, ExportLoop.Owners owners) throws Exception {
    String out =
        ExportLoop.complete(cli, line + " --yes" + ExportLoop.options(payer), owners)
            .succeeds()
            .out();
    assertTrue(out.contains("has executed"), line + "\n" + out);
  }
}
