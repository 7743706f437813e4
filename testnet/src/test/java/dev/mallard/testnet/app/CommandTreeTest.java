package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/** Tests conventions that every command must follow, including commands added later. */
final class CommandTreeTest {
  /**
   * The commands that need no {@code --json} option, because they change state or print a file in
   * another format. A command that prints a report must offer that option.
   */
  private static final Set<String> WITHOUT_REPORT =
      Set.of(
          """
          init, run, deploy, connect, transfer, migrate, deliver, claim, retry, pause, resume,
          help, completion, warm-up, watch, index rebuild, token opt-in,
          reload, remote add, remote remove,
          gateway deploy, gateway link, gateway deposit, gateway withdraw, gateway pay, gateway retry,
          route deploy, route pause, route resume, route cancel, route roles, route limit,
          route arrival-gas, route list, route unlist, route replace,
          gas-pool deploy, gas-pool pause, gas-pool resume, gas-pool caps, gas-pool rate,
          gas-pool fund, gas-pool withdraw, gas-pool sponsor, gas-pool list, gas-pool unlist,
          gas-pool arrival-gas,
          validator authorize, validator join, validator leave, validator rotate-key,
          validator withdraw, validator setup,
          council propose, council call, council approve, recover report, recover unwind, recover dismiss,
          ledger init, ledger members, ledger describe, ledger connect, ledger publish,
          ledger unshare, ledger send, mirror start, mirror promote, reconcile start,
          testnet up, testnet down, testnet kill, testnet restart, testnet halt, testnet resume,
          testnet partition, testnet heal, testnet stake, testnet churn\
          """
              .split(",\\s+", -1));

  /**
   * The commands that need no {@code --json} option because they only render saved benchmark
   * results, or delegate to another program.
   */
  private static final Set<String> RENDERING =
      Set.of("bench show", "bench compare", "bench parts", "gas");

  private static Stream<CommandLine> descendants(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  private static String name(CommandLine command) {
    return command.getCommandSpec().qualifiedName().substring("mallard ".length());
  }

  @Test
  void everyCommandThatReportsHasJson() {
    List<String> lacking =
        descendants(MallardTestnet.commandLine())
            .filter(command -> command.getSubcommands().isEmpty())
            .filter(command -> command.getCommandSpec().findOption("--json") == null)
            .map(CommandTreeTest::name)
            .filter(name -> !WITHOUT_REPORT.contains(name) && !RENDERING.contains(name))
            .toList();
    assertEquals(List.of(), lacking, "mix in JsonOption, or add the command to WITHOUT_REPORT");
  }

  /** An option or positional parameter of a command. */
  private record Argument(CommandLine command, ArgSpec spec) {
    static Stream<Argument> all() {
      return descendants(MallardTestnet.commandLine())
          .flatMap(command ->
              command.getCommandSpec().args().stream().map(spec -> new Argument(command, spec)));
    }

    boolean hasType(Class<?>... types) {
      return List.of(types).contains(spec.auxiliaryTypes()[0]);
    }

    /**
     * Returns whether one of this argument's converters is the given class, or is nested in that
     * class.
     */
    boolean uses(Class<?> converter) {
      return Stream.of(spec.converters())
          .anyMatch(used -> used.getClass().getNestHost() == converter);
    }

    boolean mentions(String regex) {
      String help = label() + " " + spec.paramLabel() + " " + String.join(" ", spec.description());
      return Pattern.compile(regex).matcher(help).find();
    }

    String label() {
      return spec instanceof OptionSpec option ? option.longestName() : spec.paramLabel();
    }

    @Override
    public String toString() {
      return name(command) + " " + label();
    }
  }

  @Test
  void everyChainFileMayBeAUrl() {
    List<String> lacking =
        Argument.all()
            .filter(one ->
                one.hasType(Path.class)
                    ? one.mentions(
                        "CHAIN|^--(chain|remote) |(chain|ledger)('s)? file|file of .*chain")
                    : one.label().equals("--remote"))
            .filter(one -> !one.uses(ChainSource.class) && !one.mentions("^--(out|dir|publish) "))
            .map(Argument::toString)
            .toList();
    assertEquals(List.of(), lacking, "add converter = ChainSource.class");
    Argument.all()
        .filter(one -> one.uses(ChainSource.class))
        .forEach(one ->
            assertNotNull(
                one.command().getCommandSpec().findOption("--rpc-ca-file"), one.toString()));
  }

  @Test
  void everyChainIdMayBeAName() {
    // These arguments take no chain name: ledgers have no names, deploy's --chain-id assigns a new
    // id, and the --from of sim and campaign is a seed.
    String exempt = "(ledger|mirror|reconcile) .*|deploy --chain-id|(sim|campaign) --from";
    List<String> lacking =
        Argument.all()
            .filter(one -> one.hasType(Long.class, long.class, Integer.class, int.class))
            .filter(one -> one.mentions("CHAIN|^--(from|to|at|with) |(?i:chain('s)? id)"))
            .filter(one -> !one.uses(ChainName.class))
            .map(Argument::toString)
            .filter(name -> !name.matches(exempt))
            .toList();
    assertEquals(List.of(), lacking, "add converter = ChainName.class");
    Argument.all()
        .filter(one -> one.uses(ChainName.class))
        .forEach(one -> assertTrue(knowsChains(one.command().getCommandSpec()), one.toString()));
  }

  private static boolean knowsChains(CommandSpec spec) {
    return spec.userObject() instanceof ChainName.Directory
        || spec.mixins().values().stream().anyMatch(CommandTreeTest::knowsChains);
  }

  @Test
  void everyEnumErrorListsEachValueOnce() {
    mallard("deploy --admission=x").prints("is not one of: open, council\n");
    Argument.all()
        .filter(one -> one.spec().isOption() && one.spec().converters().length == 0)
        .filter(one -> one.spec().auxiliaryTypes()[0].isEnum())
        .forEach(one -> mallard(one + "=x").prints("'x' is not one of: "));
  }

  @Test
  void connectingALedgerToAChainAcceptsAPrivateCa() {
    mallard("ledger connect file:/none none.toml --rpc-ca-file=none.pem")
        .prints("--rpc-ca-file: ", "none.pem does not exist");
  }

  @Test
  void helpCommandWorksForNestedSubcommands() {
    assertEquals(mallard("--help").succeeds().text(), mallard("help").succeeds().text());
    assertEquals(
        mallard("validator join --help").succeeds().text(),
        mallard("help validator join").succeeds().text());
    assertEquals(mallard("run --help").succeeds().text(), mallard("help node").succeeds().text());
    mallard("help validator jion")
        .expect(2, "has no command 'jion'", "See mallard validator --help");
  }

  @Test
  void anErrorInAnOptionGroupHasOnePrefix() {
    mallard("sim").prints("mallard: Missing required argument");
  }

  @Test
  void subcommandPrintsTheVersion() {
    mallard("key new --version").succeeds(mallard("--version").succeeds().text(), "mallard ");
  }

  @Test
  void bashCompletesCommandsAndOptions(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("completion"), mallard("completion").succeeds().text());
    String script =
        """
        source ./completion
        tab() {
          COMP_LINE=$* COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
          _complete_mallard 2>/dev/null
          echo "${COMPREPLY[@]}"
        }
        tab mallard pau
        tab mallard key im
        tab mallard validator fees --inc
        """;
    Process bash =
        new ProcessBuilder("bash", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    assertEquals(
        "pause\nimport\n--include-small\n",
        new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }

  @Test
  void privateKeyOnTheCommandLineIsNotEchoed() {
    String key = "0x" + "4c".repeat(32);
    for (String line :
        List.of(
            "key import a.json KEY",
            "key import KEY",
            "key import a.json --private-key=KEY",
            "key import a.json --private-key-file KEY",
            "key show KEY",
            "pause --key KEY")) {
      String[] arguments = line.replace("KEY", key).split(" ", -1);
      mallard(arguments).expect(2);
      assertFalse(mallard(arguments).text().contains("4c4c"), line);
    }
  }

  @Test
  void aSubcommandThatPrintsThroughItsParentSendsNoEscapeCode(@TempDir Path folder)
      throws IOException {
    String password = "--password-file=" + Files.writeString(folder.resolve("secret"), "sesame");
    mallard("key new", folder + "/a\033[2J.json", password).succeeds("a?[2J.json");
  }

  @Test
  void ledgerInitRejectsInvalidNetworkOptions(@TempDir Path folder) {
    String init =
        "ledger init file:/none --id 1 --remote 2@b:1 --dir " + folder + " --endpoint a:7001 ";
    Map.of(
            "--api-port 70000", "not between 1 and 65535",
            "--api-port 7001", "conflicts with the port of --endpoint",
            "--listen-host a\"b", "not a host name or IP address",
            "--listen-host 10.0.0.1:7001", "without brackets and port")
        .forEach((option, cause) -> mallard(init + option).prints(cause));
    assertFalse(Files.exists(folder.resolve("node.toml")));
  }

  @Test
  void aLedgerReportsAndRefusesBadInput(@TempDir Path folder) {
    String ledger = folder.resolve("ledger").toUri().toString();
    String member = "--member=0x" + "11".repeat(20) + "@a:1";
    mallard("ledger members", ledger, "--id=9", member, member + "0").prints("twice");
    mallard("ledger members file:log --id=9", member).prints("the absolute path");
    Path other = folder.resolve("other");
    mallard("ledger members", "file://data" + other, "--id=9", member).expect(2);
    assertFalse(Files.exists(other));
    mallard("ledger status http://127.0.0.1:99999/a/").prints("an etcd member's address");
    mallard("ledger members", ledger, "--id=9", member).succeeds("has 1 member in");
    mallard("ledger status", ledger).succeeds("1 node in");
    mallard("ledger status", ledger, "--json")
        .succeeds()
        .has("/ok=true", "/chains/0/chain=9", "/chains/0/nodes=1");
    JsonNode partlyUnreachable =
        mallard("mirror status", ledger, ledger + "2", "--json").fails().json();
    assertHas(partlyUnreachable, "/ok=false", "/chains/0/chain=9");
    assertEquals(1, partlyUnreachable.path("errors").size());
  }
}
