package dev.mallard.config;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Recognises the environment variables that Kubernetes sets in a pod for each Service of its
 * namespace. The variables of a Service named {@code mallard-api} look like Mallard settings, and
 * one even has the same name as the variable for {@code api.port}.
 */
final class ServiceLinks {
  private static final String ADDRESS = "[0-9a-fA-F.:]+";
  private static final String LINK = "(tcp|udp|sctp)://\\[?" + ADDRESS + "]?:[0-9]+";
  private static final String OF_A_PORT = "PORT_[0-9]+_(TCP|UDP|SCTP)";

  /**
   * Matches a service variable as {@code NAME=value}. Both the name and the value must match, so
   * that a mistyped setting is still reported.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\w+_("
              + String.join(
                  "|",
                  "SERVICE_HOST=" + ADDRESS,
                  "SERVICE_PORT(_\\w+)?=[0-9]+",
                  "PORT=" + LINK,
                  OF_A_PORT + "=" + LINK,
                  OF_A_PORT + "_PROTO=(tcp|udp|sctp)",
                  OF_A_PORT + "_PORT=[0-9]+",
                  OF_A_PORT + "_ADDR=" + ADDRESS)
              + ")");

  private ServiceLinks() {}

  /** Returns a copy of the environment without the service variables, sorted by name. */
  static Map<String, String> removedFrom(Map<String, String> environment) {
    Map<String, String> rest = new TreeMap<>(environment);
    rest.entrySet()
        .removeIf(set -> VARIABLE.matcher(set.getKey() + "=" + set.getValue()).matches());
    return rest;
  }
}
