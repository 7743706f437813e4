package dev.mallard.testnet.responses;

import dev.mallard.testnet.clients.AlgorandStory;
import dev.mallard.testnet.commands.EvmStory;
import dev.mallard.testnet.repeat.Story;
import java.util.List;
import java.util.Map;

/**
 * Says where in a family's story each command is examined that only reads.
 *
 * @param reading those commands, by the story's command before which they run. FILES stands for
 *     that command's chain files, FIRST and LAST for one of them, ID for its first argument, ROUTE
 *     and POOL for the first file's first listed route and gas pool, and RPC for the first chain's
 *     endpoint. A command after "!" must fail without any change
 * @param exempt the commands that are not examined, with the reason for each
 */
record ReadingPlan(Story story, Map<String, List<String>> reading, Map<String, String> exempt) {
  private static final String OFFLINE =
      "help|completion|fingerprint|key (new|import)|index rebuild|recover dismiss|reload|remote (add|remove)";

  static final ReadingPlan EVM =
      new ReadingPlan(
          EvmStory::tell,
          Map.of(
              "release 2",
              List.of("release --list FILES"),
              "claim",
              List.of(
                  "audit FILES",
                  "price --coin-value 1 FILES",
                  "message ID FILES",
                  "token list FILES",
                  "role show FILES",
                  "gateway status FILES",
                  "key show ./user.json FILES",
                  "sources FIRST --out ./sources",
                  "probe --rpc RPC",
                  "watch",
                  "run FIRST",
                  "run LAST",
                  "run LAST since its last command"),
              "route cancel",
              List.of("route status FILES", "route list ROUTE FILES", "route unlist ROUTE FILES"),
              "gas-pool withdraw",
              List.of(
                  "gas-pool status FILES",
                  "gas-pool list POOL FILES",
                  "gas-pool unlist POOL FILES"),
              "council approve",
              List.of(
                  "council show FILES",
                  "validator status --config ./a/node.toml",
                  "! check --live --config ./a/node.toml"),
              "recover run",
              List.of("! audit FILES", "! recover status FILES", "watch without a key")),
          Map.of(
              OFFLINE,
              "uses only files",
              "status|doctor",
              "asks bridge nodes",
              "(ledger|mirror|reconcile) .*|token (slots|opt-in)",
              "has no EVM chain",
              "init",
              "is the first part of validator setup",
              "validator authorize",
              "needs a Sonic or QBFT chain"));

  static final ReadingPlan ALGORAND =
      new ReadingPlan(
          AlgorandStory::tell,
          Map.of(
              "release",
              List.of("release --list FILES"),
              "claim",
              List.of(
                  "audit FILES",
                  "price --coin-value 1 FILES",
                  "message ID FILES",
                  "token list FILES",
                  "role show FILES",
                  "key show ./1.json FILES",
                  "probe --rpc RPC",
                  "watch",
                  "run FIRST"),
              "validator leave",
              List.of(
                  "validator status --config ./new/a/node.toml",
                  "! check --live --config ./new/a/node.toml")),
          Map.of(
              OFFLINE,
              "uses only files",
              "status|doctor",
              "asks bridge nodes",
              "(ledger|mirror|reconcile|gateway|route|gas-pool) .*"
                  + "|council (propose|approve|show)|migrate|sources"
                  + "|validator (authorize|rotate-key)|recover (report|run|status|unwind)",
              "does not serve Algorand",
              "init",
              "is the first part of validator setup"));
}
