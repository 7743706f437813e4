package dev.mallard.app.cli;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The optional FILE parameters of a command that works on exactly two chains. */
public final class ChainPairParameters extends CommandSupport {
  @Parameters(
      arity = "0..2",
      paramLabel = "FILE",
      description = "The two chain files written by `mallard deploy`; an alternative to --chain.")
  private List<Path> files = List.of();

  /** Returns whether the command line has no FILE parameter. */
  public boolean isEmpty() {
    return files.isEmpty();
  }

  /**
   * Reads two different chains from the FILE parameters or, if there are none, from {@code --chain}
   * or {@code --dir}.
   */
  public List<ChainDescriptor> descriptors(BridgeOptions bridge) throws IOException {
    requireOneSource(bridge);
    return requirePair(
        files.isEmpty()
            ? bridge.descriptors()
            : List.of(Families.read(files.getFirst()), Families.read(files.getLast())));
  }

  private void requireOneSource(BridgeOptions bridge) {
    require(
        files.isEmpty() || (files.size() == 2 && !bridge.isChosen()),
        "name two files, or use only --chain or --dir");
  }

  /** Returns {@link #descriptors} for a command that supports only EVM chains. */
  public List<ChainFile> chains(BridgeOptions bridge) throws IOException {
    requireOneSource(bridge);
    return requirePair(
        files.isEmpty()
            ? bridge.chains()
            : List.of(ChainFile.read(files.getFirst()), ChainFile.read(files.getLast())));
  }

  private <T extends ChainDescriptor> List<T> requirePair(List<T> chains) {
    require(chains.size() == 2, "there are " + chains.size() + " chains: name two files");
    require(
        !chains.getFirst().id().equals(chains.getLast().id()),
        "both files describe chain " + chains.getFirst().id() + ": give the other chain's too");
    return chains;
  }
}
