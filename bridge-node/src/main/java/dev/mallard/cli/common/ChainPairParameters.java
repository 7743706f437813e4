package dev.mallard.cli.common;

import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The optional FILE parameters of a command that works on exactly two chains. */
public final class ChainPairParameters extends CommandSupport {
  @Parameters(
      arity = "0..2",
      paramLabel = "FILE",
      converter = ChainSource.class,
      description =
          "The two chain files written by `mallard deploy`; an alternative to --chain."
              + ChainSource.HELP)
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

    require(
        files.isEmpty() || (files.size() == 2 && !bridge.isChosen()),
        "name two files, or use only --chain or --dir");
    List<ChainDescriptor> chains =
        files.isEmpty()
            ? bridge.descriptors()
            : List.of(Families.read(files.getFirst()), Families.read(files.getLast()));
    require(chains.size() == 2, "there are " + chains.size() + " chains: name two files");
    require(
        !chains.getFirst().id().equals(chains.getLast().id()),
        "both files describe chain " + chains.getFirst().id() + ": give the other chain's too");
    return chains;
  }
}
