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
  private static final String PORT_PREFIX = "PORT_[0-9]+_(TCP|UDP|SCTP)";

  /**
   * Matches {@code NAME=value} for an environment variable that Kubernetes sets for a Service; such
   * variables are ignored. The value must match as well as the name, so that a mistyped Mallard
   * setting is not ignored by accident.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\w+_("
              + String.join(
                  "|",
                  "SERVICE_HOST=" + ADDRESS,
                  "SERVICE_PORT(_\\w+)?=[0-9]+",
                  "PORT=" + LINK,
                  PORT_PREFIX + "=" + LINK,
                  PORT_PREFIX + "_PROTO=(tcp|udp|sctp)",
                  PORT_PREFIX + "_PORT=[0-9]+",
                  PORT_PREFIX + "_ADDR=" + ADDRESS)
              + ")");

  private ServiceLinks() {}

  /**
   * Returns a copy of the environment without the variables that Kubernetes sets for Services,
   * sorted by name.
   */
  static Map<String, String> removedFrom(Map<String, String> environment) {
    Map<String, String> rest = new TreeMap<>(environment);
    rest.entrySet()
        .removeIf(
            variable -> VARIABLE.matcher(variable.getKey() + "=" + variable.getValue()).matches());
    return rest;
  }
}
