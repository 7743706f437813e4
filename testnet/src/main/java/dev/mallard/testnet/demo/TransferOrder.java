package dev.mallard.testnet.demo;

import dev.mallard.testnet.demo.DemoTransfer.Asset;
import dev.mallard.testnet.demo.DemoTransfer.Phase;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import java.math.BigInteger;

/** A transfer that the demo plans to send. */
public record TransferOrder(
    Route route, Asset asset, BigInteger amount, Purpose purpose, Phase phase) {}
