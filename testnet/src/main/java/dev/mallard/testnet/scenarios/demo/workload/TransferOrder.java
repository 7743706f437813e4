package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.math.BigInteger;

/** A transfer that the demo plans to send. */
public record TransferOrder(
    Route route, Asset asset, BigInteger amount, Purpose purpose, Phase phase) {}
