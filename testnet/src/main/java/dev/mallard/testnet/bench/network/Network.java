package dev.mallard.testnet.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The network conditions between the benchmark's replicas. */
public sealed interface Network {
  /** The unrestricted loopback interface, on which the CPU is the bottleneck. */
  record Loopback() implements Network {}

  /**
   * A network in which each replica's interface has limited bandwidth.
   *
   * @param rate the bandwidth in {@code tc} syntax, such as {@code 50mbit}
   */
  record Interfaces(String rate) implements Network {
    private static final Pattern RATE =
        Pattern.compile("([0-9]*\\.?[0-9]+)(?:(?:([kmgt])(i)?)?(bit|bps))?");

    /** The share of a full Ethernet frame that is TCP payload, with timestamps. */
    private static final double PAYLOAD_SHARE = 1_448.0 / 1_514;

    public Interfaces {
      if (bitsASecond(rate) <= 0) {
        throw new IllegalArgumentException("--nic " + rate + " is not a rate such as 50mbit");
      }
    }

    @Override
    public double boundMegabytes() {
      return bitsASecond(rate) / 8e6 * PAYLOAD_SHARE;
    }

    private static double bitsASecond(String rate) {
      Matcher parts = RATE.matcher(rate.toLowerCase(Locale.ROOT));
      if (!parts.matches()) {
        return 0;
      }
      int power = parts.group(2) == null ? 0 : 1 + "kmgt".indexOf(parts.group(2));
      return Double.parseDouble(parts.group(1))
          * Math.pow(parts.group(3) == null ? 1_000 : 1_024, power)
          * ("bps".equals(parts.group(4)) ? 8 : 1);
    }
  }

  /**
   * A wide-area network between the clusters. Traffic within a cluster is unrestricted.
   *
   * @param rate the bandwidth for each pair of replicas and each direction, in {@code tc} syntax
   */
  record Wan(String rate, int roundTripMillis) implements Network {
    /**
     * The WAN of the Picsou paper, with its round-trip time but only a hundredth of its bandwidth
     * of 170 Mbit/s.
     */
    public static final Network SMALL = new Wan("1.7mbit", 133);
  }

  /** Returns a human-readable description. */
  default String title() {
    return switch (this) {
      case Loopback here -> "over loopback";
      case Interfaces(String rate) -> "NICs limited to " + rate;
      case Wan(String rate, int roundTripMillis) ->
          "WAN: " + rate + " per pair, " + roundTripMillis + " ms RTT";
    };
  }

  /**
   * Returns the payload that one interface can receive, in MB/s, or 0 if interfaces are not
   * limited.
   */
  default double boundMegabytes() {
    return 0;
  }

  /** Deletes the network namespaces that a killed benchmark process has left behind. */
  static void removeHostsOf(long pid) {
    NamespaceHosts.removeAll(pid);
  }

  /** Returns whether bandwidth is limited, so that few messages arrive each second. */
  default boolean isSlow() {
    return !(this instanceof Loopback);
  }

  /**
   * Returns the extra warm-up time that this network needs before throughput is steady. For
   * example, with limited bandwidth and 19 replicas, the first 1 MB message takes six seconds to
   * reach them all.
   */
  default int warmUpMillis(int replicas) {
    return isSlow() ? 5_000 * Math.ceilDiv(replicas, 10) : 0;
  }

  /** Returns why this machine cannot provide this network, or empty if it can. */
  default Optional<String> unavailableReason() {
    return switch (this) {
      case Loopback here -> Optional.empty();
      case Interfaces limited -> NamespaceHosts.unavailableReason();
      case Wan far -> NamespaceHosts.unavailableReason().or(DelayedLink::unavailableReason);
    };
  }

  /**
   * Creates the hosts for two clusters.
   *
   * @param replicas the number of replicas in each cluster
   * @param helpers the number of extra hosts, such as for Kafka brokers, which share the
   *     destination cluster's network
   * @param folder a folder for the hosts' temporary files
   */
  default Hosts hosts(int replicas, int helpers, Path folder) throws IOException {
    return isSlow()
        ? new NamespaceHosts(this, replicas, replicas + helpers, folder)
        : new LoopbackHosts();
  }
}
