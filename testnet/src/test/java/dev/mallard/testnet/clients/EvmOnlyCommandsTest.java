package dev.mallard.testnet.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which commands and options accept an Algorand chain. No chain is reachable. */
final class EvmOnlyCommandsTest {
  private static final String REFUSAL = "\"algorand\", but this command supports only EVM chains";
  private static final String TOKEN = "0x00000000000000000000000000000000000000aa";

  @TempDir private Path temp = Path.of("");
  private URI unusedPort = URI.create("");

  @BeforeEach
  void writeFiles() throws IOException {
    unusedPort = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    new AlgorandChainFile(
            new RsmId(9),
            unusedPort,
            Bytes32.repeat((byte) 1),
            BridgeApps.of(1001, 1002, 1003),
            1,
            ChainListing.NONE)
        .write(temp.resolve("9.toml"));
    writeEvmChain(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gateway status",
        "recover status",
      })
  void refusesABridgeWithoutEnoughEvmChains(String command) {
    new FolderCli(temp).run(command).expect(1, REFUSAL).text();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "migrate --successor ./1.toml --successor ./9.toml --dir ./",
        "gateway retry 1-9-1",
        "gateway link ./1.toml ./9.toml",
        "recover status --from 9"
      })
  void refusesANamedAlgorandChain(String command) throws IOException {
    writeEvmChain(2);
    String output = new FolderCli(temp).run(command).expect(1).text();
    assertTrue(output.strip().endsWith(REFUSAL), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry 1-9-1", "deliver 1-9-1", "claim 9-1-1", "release --at 9"})
  void aHoldersCommandAsksTheAlgod(String command) throws IOException {
    FolderCli cli = new FolderCli(temp);

    cli.run(command + cli.keyOptions(0)).expect(1, "algod at ").text();
  }

  @Test
  void eachFamilyTakesOnlyItsOwnNameOfAPayout() {
    FolderCli cli = new FolderCli(temp);

    cli.run("release 3 --at 9").expect(2, "give the transfer's ID").text();
    cli.run("release 9-1-3 --to " + TOKEN).expect(2, "--to needs a payout's number").text();
    cli.run("release 3 --at 1 --to " + Address.ofApplication(5))
        .expect(2, "the chain's family is evm")
        .text();
    cli.run("council call TokenBridge.cancel 3 --at 9").expect(2, "by its transfer's ID").text();
    cli.run("council call TokenBridge.cancel 9-1-3").expect(2, "by its number").text();
  }

  @Test
  void auditSaysThatNothingWasAudited() {
    new FolderCli(temp)
        .run("audit ./9.toml ./1.toml")
        .expect(69, "nothing was audited", unusedPort.getAuthority())
        .text();
  }

  @Test
  void pauseRefusesToChooseAContractOnAlgorandAndGoesOnAfterAFailure() throws IOException {
    FolderCli cli = new FolderCli(temp);
    cli.run("pause --at 9 --contract Inbox").expect(2, "one switch for all its contracts").text();
    cli.run("pause" + cli.keyOptions(0)).expect(1, "chain 1: ", "chain 9: algod at ").text();
  }

  @Test
  void councilNamesTheCallsThatAlgorandHas() {
    new FolderCli(temp)
        .run("council propose Inbox.renewTable 1 --at 9")
        .expect(1, "has no council", "council call")
        .text();
    new FolderCli(temp).run("council show --at 9").expect(1, "TokenBridge.prolongPause").text();
    new FolderCli(temp)
        .run("council show --at 5")
        .expect(1, "not one of the known chains: 1, 9")
        .text();
  }

  @Test
  void transferRefusesTheOptionsThatOnlyEvmChainsHave() throws IOException {
    FolderCli cli = new FolderCli(temp);

    cli.run("transfer --amount 1 --to 9 --data 0x01").expect(2, "cannot call its recipient").text();
    cli.run("transfer --amount 1 --from 9 --gas 50000")
        .expect(2, "cannot call its recipient")
        .text();
    cli.run("transfer --amount 1 --from 9 --sender " + TOKEN + " --recipient " + TOKEN)
        .expect(2, "use --key")
        .text();
    cli.run("transfer --amount 1 --to 9 --recipient " + TOKEN + cli.keyOptions(0))
        .expect(2, "not a valid address on chain 9")
        .text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --from 92", " --to 91"})
  void transferGuessesNoChainAmongThree(String options) throws IOException {
    Files.delete(temp.resolve("1.toml"));
    writeEvmChain(91);
    writeEvmChain(92);
    FolderCli cli = new FolderCli(temp);
    cli.run("transfer --amount 1" + options + cli.keyOptions(0))
        .expect(2, "give --from and --to")
        .text();
  }

  private void writeEvmChain(long id) throws IOException {
    BridgeAddress any = BridgeAddress.fromHex(TOKEN);
    new ChainFile(new RsmId(id), unusedPort, any, any, any, any, 1, List.of())
        .write(temp.resolve(id + ".toml"));
  }
}
