package dev.mallard.testnet.signer;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.family.Families;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.testnet.clients.AlgorandStory;
import dev.mallard.testnet.commands.EvmStory;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the scenarios of all sending commands without {@code --key}. With an external signer, the
 * chains must include the same transactions as with a keystore. If a command exports its
 * transactions instead, executing them must reach the state that the scenario's next command needs,
 * or the command must refuse with the expected reason.
 */
final class EveryCommandTest {
  private static final Pattern KEY = Pattern.compile(" --key (\\S+)");

  private static List<List<String>> evmBaseline = List.of();

  @TempDir private Path temp;

  /** A command of a story, whose line lacks the {@code --key} option. */
  private record Command(Interrupter cli, Path folder, String line, Path keystore) {
    BridgeKey key() throws IOException {
      return BridgeKeystore.load(
          keystore, TransactionOptions.defaultPasswordFile(keystore), SignatureSchemes.fastest());
    }

    List<ChainClient> evmChains() {
      return cli.chains().stream().map(chain -> ((ObservedChain.Evm) chain).client()).toList();
    }

    /** Lets a transfer or a migration go to a Safe, which is a contract. */
    Command acceptingContract() {
      return line.matches("(transfer|migrate) .*")
          ? new Command(cli, folder, line + " --accept recipient-is-a-contract", keystore)
          : this;
    }

    void run(String options) throws Exception {
      cli.run(line + options).expect(Story.exitCode(line));
    }

    /**
     * Exports until the command ends, and returns false if it was refused for the expected reason.
     */
    boolean export(Object account, Map<String, String> refusals, ExportLoop.Owners owners)
        throws Exception {
      String options =
          ExportLoop.options(account)
              + (line.matches(
                      "(key send|transfer|migrate|gateway deposit|gas-pool (fund|withdraw)) .*")
                  ? " --idempotency-key " + line.hashCode()
                  : "")
              + (line.matches("(transfer|migrate) .*")
                  ? " --recipient " + key().address().toHex()
                  : "");
      List<Path> files = new ArrayList<>();
      Result end =
          ExportLoop.complete(
              cli,
              line + options,
              file -> {
                files.add(file);
                owners.execute(file);
              });
      String text = line + "\n" + end.out() + end.err();
      for (Map.Entry<String, String> refusal : refusals.entrySet()) {
        if (line.matches("(" + refusal.getKey() + ") .*")) {
          assertContains(text, refusal.getValue());
          return false;
        }
      }
      assertFalse(files.isEmpty(), text);
      assertContains(text, "has executed");
      end.expect(0);
      return true;
    }

    void withKeystore() throws Exception {
      run(" --key " + keystore);
    }

    void withSigner() throws Exception {
      if (line.contains("./next.json")) {
        BridgeKey next = new Command(cli, folder, line, folder.resolve("next.json")).key();
        try (FakeSigner signer = new FakeSigner(next.exportPrivateKey(), 0)) {
          Files.writeString(
              folder.resolve("b/next.toml"),
              Files.readString(folder.resolve("b/node.toml"))
                  .replaceFirst("(?m)^keystore = .*", "signer = '" + signer.url() + "'")
                  .replaceFirst(
                      "(?m)^password-file = .*", "signer-key = '" + signer.publicKey() + "'"));
          new Command(cli, folder, line.replace("./next.json", "./b/next.toml"), keystore)
              .withSigner();
        }
        return;
      }
      try (FakeSigner signer = new FakeSigner(key().exportPrivateKey(), 0)) {
        run(" --signer " + signer.url() + " --signer-key " + signer.publicKey());
      }
    }

    void withFrame() throws Exception {
      try (StandInWallet frame =
          new StandInWallet(
              true, Credentials.create(ECKeyPair.create(key().exportPrivateKey())), evmChains())) {
        run(frame.options());
      }
    }
  }

  private interface Signing {
    void complete(Command command) throws Exception;
  }

  @Test
  @Tag("system")
  @Tag("daily")
  void aRemoteSignerAndFrameOnEvmChains() throws Exception {
    List<List<String>> expected = evmBaseline();
    assertEquals(expected, tell(EvmStory::tell, Command::withSigner));
    assertEquals(expected, tell(EvmStory::tell, Command::withFrame));
  }

  @Test
  @Tag("clients")
  void aRemoteSignerOnAlgorand() throws Exception {
    assertEquals(
        tell(AlgorandStory::tell, Command::withKeystore),
        tell(AlgorandStory::tell, Command::withSigner));
  }

  @Test
  @Tag("clients")
  void oneClefForEachChain() throws Exception {
    Map<String, Clef> clefs = new HashMap<>();
    Signing withClef =
        command -> {
          BridgeKey key = command.key();
          StringBuilder options = new StringBuilder(" --account " + key.address().toHex());
          for (ChainClient chain : command.evmChains()) {
            String name = chain.chainId() + key.address().toHex();
            if (!clefs.containsKey(name)) {
              clefs.put(name, new Clef(temp, chain.chainId(), key));
            }
            options.append(" --wallet " + chain.chainId() + "=" + clefs.get(name).endpoint("ipc"));
          }
          command.run(options.toString());
        };
    try {
      assertEquals(evmBaseline(), tell(EvmStory::tell, withClef));
    } finally {
      clefs.values().forEach(Clef::close);
    }
  }

  @Test
  @Tag("system")
  @Tag("daily")
  void aSafe() throws Exception {
    Map<String, String> refusals =
        Map.of(
            "deploy|gateway deploy|migrate|route deploy --issuer|route replace|gas-pool deploy --sponsor",
            "cannot create a contract",
            "connect",
            "just before `activate`",
            "deliver|retry",
            "an account with code",
            "claim|gateway retry",
            "externally owned account");
    tell(
        EvmStory::tell,
        command -> {
          String account = command.key().address().toHex();
          Map<Long, TestSafe> safes = new HashMap<>();
          for (ChainClient chain : command.evmChains()) {
            safes.put(chain.chainId(), new TestSafe(chain, account));
          }
          if (command.line().startsWith("pause ")) {
            String everywhere =
                command.line().replace("--at 72", "--contract Outbox")
                    + ExportLoop.options(account);
            assertEquals(
                2,
                command
                    .cli()
                    .run(everywhere)
                    .isUnfinished()
                    .out()
                    .lines()
                    .filter(line -> line.startsWith("Wrote "))
                    .count());
          }
          if (command.line().startsWith("route deploy --lock ")) {
            String batches =
                command
                    .cli()
                    .run(command.line() + ExportLoop.options(account))
                    .isUnfinished()
                    .out();
            assertEquals(
                2,
                batches.lines().filter(line -> line.startsWith("Wrote ")).count(),
                "one run writes each chain's batch");
          }
          Command bySafe = command.acceptingContract();
          boolean isDone =
              bySafe.export(
                  account,
                  refusals,
                  file -> {
                    TestSafe safe =
                        safes.get(JsonMapper.shared().readTree(file).get("chainId").asLong());
                    if (command.line().startsWith("token add ")) {
                      assertEquals(
                          2, safe.read(file).size(), "a token and its limit share a batch");
                    }
                    safe.execute(file);
                  });
          for (TestSafe safe : safes.values()) {
            safe.remove();
          }
          if (!isDone) {
            command.withKeystore();
          }
        });
  }

  /**
   * The test signs the exported files with the scenario's own keys. {@link MultisignatureTest}
   * signs such files with Algorand's tool {@code goal}.
   */
  @Test
  @Tag("clients")
  void unsignedFilesOnAlgorand() throws Exception {
    tell(
        AlgorandStory::tell,
        command -> {
          Signer signer = AlgorandWallet.signerOf(command.key());
          ExportLoop.Owners owner =
              file ->
                  command.cli().chains().getFirst().request("/v2/transactions", sign(file, signer));
          if (command.line().matches("(connect|token add) .*")) {
            // The two chains' administrators take turns.
            String evm =
                " --wallet "
                    + Families.read(command.folder().resolve("evm.toml")).rpc()
                    + " --account "
                    + command.key().address().toHex();
            if (command.line().startsWith("connect ")) {
              String error = command.cli().run(command.line() + evm).fails().err();
              assertContains(error, "has no epoch yet");
            }
            for (int turn = 0; turn < 2; turn++) {
              ExportLoop.complete(
                      command.cli(), command.line() + ExportLoop.options(signer.address()), owner)
                  .succeeds();
              int code = command.cli().run(command.line() + evm).code();
              assertTrue(code == 0 || (code == 75 && turn == 0), command.line() + ": " + code);
            }
            command.run(ExportLoop.options(signer.address()));
          } else if (command.line().startsWith("validator fees ")) {
            // The Algorand account cannot claim fees on the EVM chain, so leave out that chain's
            // file.
            String line = command.line().replace(" --chain ./evm.toml", "");
            assertTrue(
                new Command(command.cli(), command.folder(), line, command.keystore())
                    .export(signer.address(), Map.of(), owner));
          } else if (!command.export(
              signer.address(), Map.of("deliver", "logic signatures"), owner)) {
            command.withKeystore();
          }
        });
  }

  private static byte[] sign(Path file, Signer signer) throws IOException {
    byte[] content = Files.readAllBytes(file);
    List<Bytes> signed = new ArrayList<>();
    try (MessageUnpacker in = MessagePack.newDefaultUnpacker(content)) {
      while (in.hasNext()) {
        int start = (int) in.getTotalReadBytes();
        in.skipValue();
        signed.add(
            signer
                .sign(
                    MsgpackValue.parse(
                            Arrays.copyOfRange(content, start, (int) in.getTotalReadBytes()))
                        .map()
                        .get("txn")
                        .map())
                .encoded());
      }
    }
    return Bytes.concatenate(signed).toArray();
  }

  private List<List<String>> evmBaseline() throws Exception {
    if (evmBaseline.isEmpty()) {
      evmBaseline = tell(EvmStory::tell, Command::withKeystore);
    }
    return evmBaseline;
  }

  /** Returns the transactions of each command. */
  private List<List<String>> tell(Story story, Signing signing) throws Exception {
    Path folder = Files.createTempDirectory(temp, "story");
    List<List<String>> effects = new ArrayList<>();
    try (Interrupter cli = new Interrupter(folder)) {
      story.tell(
          folder,
          cli,
          line -> {
            Matcher key = KEY.matcher(line);
            assertTrue(key.find(), line);
            Path keystore = folder.resolve(key.group(1));
            List<String> _ = cli.newTransactions();
            signing.complete(new Command(cli, folder, key.replaceFirst(""), keystore));
            effects.add(cli.newTransactions());
            assertFalse(effects.getLast().isEmpty(), line);
          });
    }
    return effects;
  }
}
