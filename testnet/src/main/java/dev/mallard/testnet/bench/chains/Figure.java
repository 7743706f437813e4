package dev.mallard.testnet.bench.chains;

/**
 * A quantity that the benchmark on real chains can measure. Its name in lower case identifies it in
 * JSON.
 */
enum Figure {
  BURST_CPU("second burst: node CPU per transfer, ms"),
  BURST_COMPILER("second burst: compiler's share, %"),
  BURST_GAS("second burst: gas per transfer"),
  BURST_RATE("second burst: transfers/s"),
  BARE_RATE("bare chains: transfers/s"),
  SHARE_OF_BARE("bridge / bare chains"),
  SUSTAINED_CPU("sustained: node CPU per transfer, ms"),
  SUSTAINED_COMPILER("sustained: compiler's share, %"),
  SUSTAINED_CPU_WITHOUT_COMPILER("sustained: node CPU without the compiler, ms"),
  SUSTAINED_RATE("sustained: transfers/s"),
  FIRST_START_CPU("a node's CPU until the new network is ready, s"),
  RESTART_CPU("a node's CPU from restart to ready, s"),
  STATUS_CPU("status: CPU, s"),
  STATUS_ELAPSED("status: elapsed, s"),
  TRANSFER_CPU("transfer up to its plan: CPU, s"),
  TRANSFER_ELAPSED("transfer up to its plan: elapsed, s"),
  LATENCY("single transfer: longest latency, ms"),
  LATENCY_WITH_NODES_DOWN("single transfer: longest latency with a node down on each side, ms"),
  BRIDGE_CPU("second burst: CPU per transfer, ms"),
  SOURCE_GAS("second burst: source gas per transfer"),
  DESTINATION_GAS("second burst: destination gas per transfer"),
  SINGLE_MEAN("single transfer: mean latency, ms"),
  SINGLE_MAX("single transfer: longest latency, ms"),
  SINGLE_SOURCE_GAS("single transfer: source gas"),
  SINGLE_DESTINATION_GAS("single transfer: destination gas"),
  SINGLE_GAS("single transfer: total gas"),
  ARRIVED("transfers sent and paid out");

  private final String title;

  Figure(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
