package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class MallardTestnetTest {
  @TempDir private Path temp = Path.of("");
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... args) {
    CommandLine command = MallardTestnet.commandLine();
    command.setOut(new PrintWriter(out));
    command.setErr(new PrintWriter(err));
    return command.execute(args);
  }

  @Test
  void helpNamesEveryCommand() {
    assertEquals(0, run("--help"));
    for (String command :
        List.of(
            "demo",
            "testnet",
            "transfer",
            "message",
            "status",
            "deploy",
            "init",
            "validator",
            "connect",
            "check",
            "run,",
            "gas")) {
      assertTrue(out.toString().contains("  " + command + " "), command + " in\n" + out);
    }
  }

  @Test
  void wrongArgumentsAreNamedBeforeAnythingStarts() {
    assertEquals(2, run("demo", "--stakes", "1,2"));
    assertTrue(
        err.toString().contains("--stakes '1,2' has the stakes of 1 chain, and there are 2"),
        err::toString);
    assertEquals(2, run("demo", "--chains", "geth"));
    assertTrue(err.toString().contains("write avalanche, etcd, eth, evm or bft"), err::toString);
    assertEquals(2, run("demo", "--chains", "etcd,bft"));
    assertTrue(err.toString().contains("write etcd,etcd or etcd,evm"), err::toString);
    assertEquals(2, run("demo", "--app", "reconcile"));
    assertTrue(err.toString().contains("--app goes with"), err::toString);
    assertEquals(2, run("testnet", "up", "--chains", "bft", "--stakes", "1/" + "9".repeat(24)));
    assertTrue(err.toString().contains("--stakes: 999"), err::toString);
    assertEquals(2, run("demo", "--transfers", "1"));
    assertTrue(err.toString().contains("--transfers 1 is not between"), err::toString);
    assertEquals(2, run("message", "7"));
    assertTrue(err.toString().contains("'7' is no message id"), err::toString);
    assertEquals(2, run("testnet", "status", "--seconds", "-1"));
    assertTrue(err.toString().contains("--seconds -1 is not between"), err::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          testnet up --chains etcd --members 2     | --members 2 is not 1, 3 or 5
          testnet up --members 3                   | --members is for etcd
          testnet up --chains etcd --stakes 1/1    | leave it out with etcd
          testnet up --chains etcd,etcd,evm        | write etcd,etcd or etcd,evm
          demo --chains etcd --members 1           | no member to kill
          demo --chains etcd,evm --seed 2          | --seed is for chains that transfer tokens
          demo --chains etcd,evm --app mirror      | --app goes with
          demo --chains cometbft                   | with cometbft write cometbft,evm
          demo --chains cometbft,bft               | with cometbft write cometbft,evm
          demo --chains cometbft,evm --halt 2      | leave it out with cometbft
          demo --chains evm,cometbft --stakes 1/999999999999 | a stake of at most
          bench etcd --members 4                   | --members 4 is not 1, 3 or 5
          bench etcd --keys 10,0                   | --keys 0 is not between
          bench etcd --part snapshot --seconds 2   | --seconds has no meaning
          """)
  void wrongArgumentsForEtcdAreNamedBeforeAnythingStarts(String command, String message) {
    assertEquals(2, run(command.split(" ", -1)));
    assertTrue(err.toString().contains(message), err::toString);
  }

  @Test
  void commandsOnANetworkThatDoesNotRunSayHowToStartOne() {
    String dir = temp.resolve("none").toString();
    for (List<String> command :
        List.of(
            List.of("status"),
            List.of("testnet", "status"),
            List.of("testnet", "kill", "node-31337-0"),
            List.of("testnet", "restart", "node-31337-0"),
            List.of("testnet", "halt", "31337"),
            List.of("testnet", "resume", "31337"),
            List.of("testnet", "stake", "node-31337-0", "1"),
            List.of("testnet", "churn"),
            List.of("validator", "status"),
            List.of("message", "1-2-3"),
            List.of("transfer"))) {
      List<String> args = new java.util.ArrayList<>(command);
      args.addAll(List.of("--dir", dir));
      assertEquals(1, run(args.toArray(String[]::new)), command::toString);
      assertTrue(err.toString().contains("mallard testnet up"), err::toString);
    }
    assertEquals(0, run("testnet", "down", "--dir", dir));
    assertTrue(out.toString().contains("no network in"), out::toString);
  }
}
