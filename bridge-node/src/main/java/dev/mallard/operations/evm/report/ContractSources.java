package dev.mallard.operations.evm.report;

import dev.mallard.chain.AtomicFile;
import dev.mallard.operations.evm.audit.ConstructorArguments;
import dev.mallard.operations.evm.audit.ContractInventory;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.code.CompiledContract;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.report.CodeTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes the files that verify a chain's contracts on a block explorer, for {@code mallard
 * sources}.
 */
public final class ContractSources {
  private ContractSources() {}

  record Document(RsmId chain, List<CodeCheck> code, List<Written> sources) {}

  record Written(
      BridgeAddress address,
      String folder,
      String contractName,
      String compilerVersion,
      Optional<String> constructorArguments) {}

  /**
   * Writes a folder for each contract whose code is known.
   *
   * @param further the contracts to include besides those that the chain file leads to
   * @param parent the folder in which the chain gets a subfolder
   */
  public static Report write(
      EvmDeployment deployment, List<BridgeAddress> further, Path parent, Consumer<String> warnings)
      throws IOException {
    Comparison.requireNoError(deployment.check());
    Path folder = parent.resolve(deployment.id().toString());
    List<CodeCheck> checks = new ArrayList<>();
    List<Written> written = new ArrayList<>();
    for (ContractInventory.Item item : ContractInventory.scan(deployment.chain(), further)) {
      checks.add(item.check());
      if (item.code().isPresent()) {
        written.add(
            writeContract(
                folder, deployment.chain(), item.check().address(), item.code().get(), warnings));
      } else {
        item.check().finding(deployment.label()).map(Finding::sentence).ifPresent(warnings);
      }
    }
    List<String> lines = new ArrayList<>(CodeTable.lines(checks));
    lines.add("The sources are in " + folder + ". Nothing was uploaded.");
    return new Report(
        lines, new Document(deployment.id(), checks, written), verdict(checks, written));
  }

  private static Report.Verdict verdict(List<CodeCheck> checks, List<Written> written) {
    if (checks.stream().anyMatch(check -> check.status() == CodeCheck.Status.MISMATCH)) {
      return Report.Verdict.FAILED;
    }
    return checks.stream().noneMatch(check -> check.status() == CodeCheck.Status.UNVERIFIED)
            && written.stream().allMatch(one -> one.constructorArguments().isPresent())
        ? Report.Verdict.OK
        : Report.Verdict.UNDECIDED;
  }

  private static Written writeContract(
      Path parent,
      DeployedChain chain,
      BridgeAddress address,
      DeployedCode code,
      Consumer<String> warnings)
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
    Optional<String> arguments = readArguments(chain, address, code, warnings);
    if (arguments.isPresent()) {
      AtomicFile.write(folder.resolve("constructor-arguments.txt"), arguments.get());
    }
    return new Written(address, folder.toString(), name, compiler, arguments);
  }

  private static Optional<String> readArguments(
      DeployedChain chain, BridgeAddress address, DeployedCode code, Consumer<String> warnings) {
    try {
      return Optional.of(ConstructorArguments.read(chain, address, code));
    } catch (IOException unavailable) {
      warnings.accept(
          "the constructor arguments of the "
              + code.contract().name()
              + " are missing: "
              + unavailable.getMessage());
      return Optional.empty();
    }
  }
}
