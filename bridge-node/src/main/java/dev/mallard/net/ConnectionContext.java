package dev.mallard.net;

import java.util.function.Consumer;

/** What all connections of a node share. */
record ConnectionContext(
    Greeting greeting,
    PeerTable peers,
    ContactBook contacts,
    ContactGossip gossip,
    Consumer<Runnable> blocking,
    Consumer<PeerLink> onVisit,
    NetLimits limits,
    TrafficCounter traffic,
    ReceiveBudget unprocessed,
    UnfinishedFrames unfinished) {}
