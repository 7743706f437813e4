package dev.mallard.cli.admin;

import dev.mallard.chain.AtomicFile;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.evm.audit.ConstructorArguments;
import dev.mallard.operations.evm.audit.ContractInventory;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.code.CompiledContract;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.report.CodeTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code mallard sources} command, which writes the files that block explorers need. */
@Command(
    name = "sources",
    description = "Write the files that verify an EVM chain's contracts on a block explorer.",
    footer = {
      "",
      "Each contract gets a folder with its standard JSON input, compiler version, name and constructor arguments, for Sourcify, Blockscout or Etherscan.",
      "The token routes and gas pools that the chain file lists are included, with the tokens that the routes have created.",
      "Needs no key, and uploads nothing. A contract with unknown code gets no folder.",
      "Exits with 1 if a core contract or a wrapped token has code of no release, and with 69 if that cannot be decided or constructor arguments are missing."
    })
public final class SourcesCommand extends BaseCommand {
  @Parameters(
      paramLabel = "CHAIN",
      converter = ChainSource.class,
      description = "The chain file." + ChainSource.HELP)
  private Path file = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "The folder to write to; each chain gets a subfolder (default: ${DEFAULT-VALUE}).")
  private Path outFolder = Path.of("sources");

  @Option(
      names = "--contract",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "Also write the files of the Migrator, Council, gateway or validator account at this address. Repeatable.")
  private List<BridgeAddress> further = new ArrayList<>();

  @Mixin private JsonOption json = new JsonOption();

  record Report(RsmId chain, List<CodeCheck> code, List<Written> sources) {}

  record Written(
      BridgeAddress address,
      String folder,
      String contractName,
      String compilerVersion,
      Optional<String> constructorArguments) {}

  @Override
  public Integer call() throws IOException {
    require(
        !Files.exists(outFolder) || Files.isDirectory(outFolder),
        "--out " + outFolder + " is not a folder");
    EvmDeployment deployment = EvmDeployment.in(openChains(), ChainFile.read(file));
    Comparison.requireNoError(deployment.check());
    Path folder = outFolder.resolve(deployment.id().toString());
    List<CodeCheck> checks = new ArrayList<>();
    List<Written> written = new ArrayList<>();
    for (ContractInventory.Item item : ContractInventory.scan(deployment.chain(), further)) {
      checks.add(item.check());
      if (item.code().isPresent()) {
        written.add(write(folder, deployment.chain(), item.check().address(), item.code().get()));
      } else {
        warn(item.check().describeUnknown(deployment.label()));
      }
    }
    CodeTable.lines(checks).forEach(json::printText);
    json.printText("The sources are in " + folder + ". Nothing was uploaded.");
    json.print(new Report(deployment.id(), checks, written));
    if (checks.stream().anyMatch(check -> check.status() == CodeCheck.Status.MISMATCH)) {
      return ExitCode.FAILED;
    }
    return checks.stream().noneMatch(check -> check.status() == CodeCheck.Status.UNVERIFIED)
            && written.stream().allMatch(one -> one.constructorArguments().isPresent())
        ? ExitCode.OK
        : ExitCode.UNAVAILABLE;
  }

  private Written write(Path parent, DeployedChain chain, BridgeAddress address, DeployedCode code)
      throws IOException {
    CompiledContract contract = code.contract();
    Path folder = parent.resolve(contract.name() + "-" + address.toHex());
    Files.createDirectories(folder);
    String name = contract.file() + ":" + contract.name();
    String compiler = "v" + contract.compiler();
    AtomicFile.write(folder.resolve("standard-input.json"), contract.compilation().standardInput());
    // These files have no final newline, so that a script can send their content as it is.
    AtomicFile.write(folder.resolve("contract-name.txt"), name);
    AtomicFile.write(folder.resolve("compiler-version.txt"), compiler);
    Optional<String> arguments = readArguments(chain, address, code);
    if (arguments.isPresent()) {
      AtomicFile.write(folder.resolve("constructor-arguments.txt"), arguments.get());
    }
    return new Written(address, folder.toString(), name, compiler, arguments);
  }

  private Optional<String> readArguments(
      DeployedChain chain, BridgeAddress address, DeployedCode code) {
    try {
      return Optional.of(ConstructorArguments.read(chain, address, code));
    } catch (IOException unavailable) {
      warn(
          "the constructor arguments of the "
              + code.contract().name()
              + " are missing: "
              + unavailable.getMessage());
      return Optional.empty();
    }
  }
}
