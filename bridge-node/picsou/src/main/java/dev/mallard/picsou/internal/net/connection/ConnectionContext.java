package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.discovery.AddressBook;
import dev.mallard.picsou.internal.net.discovery.ContactGossip;
import dev.mallard.picsou.internal.net.flow.GlobalRateLimit;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.flow.ReceiveBudget;
import dev.mallard.picsou.internal.net.flow.SendBudget;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The services, limits and memory budgets that all peers and connections of a node share. */
public record ConnectionContext(
    Supplier<Handshake> handshakes,
    PeerTable peers,
    AddressBook contacts,
    ContactGossip gossip,
    Consumer<Runnable> blocking,
    Consumer<KnownPeer> onDiscoveryConnection,
    NetLimits limits,
    PeerListener listener,
    TrafficCounter traffic,
    GlobalRateLimit currentValidatorRate,
    GlobalRateLimit formerValidatorRate,
    SendBudget sendBudget,
    ReceiveBudget receiveBudget,
    PartialFrameBudget partialFrames) {

  /** Returns the handshake for the chains that the node serves now. */
  public Handshake handshake() {
    return handshakes.get();
  }
}
