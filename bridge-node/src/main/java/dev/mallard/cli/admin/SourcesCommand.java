package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.report.ContractSources;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

  @Override
  public Integer call() throws IOException {
    require(
        !Files.exists(outFolder) || Files.isDirectory(outFolder),
        "--out " + outFolder + " is not a folder");
    EvmDeployment deployment = EvmDeployment.in(openChains(), ChainFile.read(file));
    return json.render(ContractSources.write(deployment, further, outFolder, this::warn));
  }
}
