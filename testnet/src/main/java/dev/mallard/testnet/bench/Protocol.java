package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.contender.DirectContender;
import dev.mallard.testnet.bench.contender.KafkaContender;
import dev.mallard.testnet.bench.contender.MallardContender;
import java.util.Locale;

/** The protocols under test, by their names on the command line. */
public enum Protocol {
  VALIDATOR,
  PLAIN,
  TLS,
  SIGNATURES,
  DISK,
  ONE_SHOT,
  ALL_TO_ALL,
  ALL_TO_ALL_DISK,
  LEADER_TO_LEADER,
  ONE_TO_QUORUM,
  KAFKA;

  Contender contender() {
    return switch (this) {
      case VALIDATOR -> MallardContender.VALIDATOR;
      case PLAIN -> MallardContender.PLAIN;
      case TLS -> MallardContender.TLS;
      case SIGNATURES -> MallardContender.SIGNED;
      case DISK -> MallardContender.DURABLE;
      case ONE_SHOT -> DirectContender.ONE_SHOT;
      case ALL_TO_ALL -> DirectContender.ALL_TO_ALL;
      case ALL_TO_ALL_DISK -> DirectContender.ALL_TO_ALL_DURABLE;
      case LEADER_TO_LEADER -> DirectContender.LEADERS;
      case ONE_TO_QUORUM -> DirectContender.ONE_TO_U_AND_ONE;
      case KAFKA -> KafkaContender.KAFKA;
    };
  }

  /** Returns whether this is a baseline that only sends over Mallard's peer network. */
  boolean isDirect() {
    return contender() instanceof DirectContender && this != ALL_TO_ALL_DISK;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
