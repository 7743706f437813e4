package dev.mallard.app.cli;

import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.deploy.ChainPreflight;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** Checks that a chain can run a bridge, before a command spends or bonds anything on it. */
public final class Preflight {
  private Preflight() {}

  /**
   * Tests through its RPC endpoint whether the chain can run a bridge, and prints any warnings.
   *
   * @throws IOException if the chain cannot be tested or cannot run a bridge
   */
  public static void require(ChainClient chain, PrintWriter out) throws IOException {
    ChainPreflight.require(chain, out::println);
  }

  /** Returns the reasons why a bridge cannot run on the chain, each with its remedy. */
  public static List<String> problems(ProbeReport report) {
    return ChainPreflight.problems(report);
  }
}
