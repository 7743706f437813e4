package dev.mallard.config;

import java.util.Arrays;
import java.util.Optional;

/** The configuration keys of earlier releases that are still accepted, with a warning. */
enum RetiredKey {
  TLS_KEYSTORE("identity.tls-keystore", "it is ignored, because the node generates its TLS key"),
  TLS_PASSWORD_FILE(
      "identity.tls-password-file", "it is ignored, because the node generates its TLS key"),
  PAYOUT("identity.payout", "it is ignored, because fees are paid to all validators by stake"),
  VALIDATORS_FILE(
      "remote.validators-file",
      "set remote.contacts or remote.registry; without them, the file's endpoints are the contacts");

  private final String key;
  private final String advice;

  RetiredKey(String key, String advice) {
    this.key = key;
    this.advice = advice;
  }

  String key() {
    return key;
  }

  String warning(String origin) {
    return key + " (" + origin + ") is retired: " + advice;
  }

  static Optional<RetiredKey> find(String key) {
    return Arrays.stream(values()).filter(retired -> retired.key.equals(key)).findAny();
  }

  static Optional<RetiredKey> findVariable(String name) {
    return Arrays.stream(values())
        .filter(retired -> ConfigKey.variableOf(retired.key).equals(name))
        .findAny();
  }
}
