package dev.mallard.api.http;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.status.NodeStatus.Health;
import java.util.List;
import java.util.OptionalInt;

/**
 * An error response in the form of an RFC 9457 problem detail. It reveals none of the node's
 * internals, except for the failed health checks that an operator gets.
 *
 * @param retryAfterSeconds the value of the {@code Retry-After} header, if the client may retry
 */
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    String remedy,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Parameters.ParameterError> errors,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Health> reasons,
    @JsonIgnore OptionalInt retryAfterSeconds) {

  static final String MEDIA_TYPE = "application/problem+json";
  private static final String URN = "urn:mallard:problem:";

  public static final Problem BAD_REQUEST =
      of(
          400,
          "bad-request",
          "Bad request",
          "This is no HTTP request that can be read.",
          "Send a well-formed HTTP/1.1 GET request.");

  public static final Problem UNAUTHORIZED =
      of(
          401,
          "unauthorized",
          "Token required",
          "The token is missing or wrong.",
          "Send the header Authorization: Bearer TOKEN with the token of this node's api.token-file.");

  public static final Problem FOREIGN_ORIGIN =
      of(
          403,
          "foreign-origin",
          "Foreign web page",
          "A web page of another origin asks, and this node's operator has not allowed it to.",
          "Add the page's origin to api.allowed-origins, for example \"https://app.example.org\".");

  public static final Problem PRIVATE_PAYLOADS =
      of(
          403,
          "private-payloads",
          "Payloads are private",
          "This node runs beside etcd and serves no bundles, because they hold keys and values.",
          "Read the keys from etcd; /v1/messages shows each message's size and progress.");

  public static final Problem NO_WEB_UI =
      of(
          404,
          "no-page",
          "No web page",
          "This node was built without its web page.",
          "See /openapi.yaml for what it answers, or install a release.");

  public static final Problem NO_SUCH_PATH =
      of(
          404,
          "no-such-path",
          "No such path",
          "Nothing is served here.",
          "See /openapi.yaml for what is.");

  public static final Problem NO_SUCH_MESSAGE =
      of(
          404,
          "no-such-message",
          "No such message",
          "This node does not know that message: it was not sent yet, or is so old that it is not kept.",
          "Check the id; ask again after a few blocks, or ask a node of the other chain.");

  public static final Problem NO_DETAILS_YET =
      of(
          404,
          "no-details-yet",
          "No details yet",
          "This node has not found the message's transaction on the source chain.",
          "Ask again in a few seconds, or ask a node of the source chain; its RPC must still have the receipt.");

  public static final Problem WRONG_METHOD =
      of(
          405,
          "wrong-method",
          "Method not allowed",
          "Everything here is read-only.",
          "Use GET or HEAD.");

  public static final Problem BODY_REFUSED =
      of(
          413,
          "body-refused",
          "No bodies",
          "The request carries a body.",
          "Send none: everything here is read-only.");

  public static final Problem FOREIGN_HOST =
      of(
          421,
          "foreign-host",
          "Foreign host",
          "The Host header names another host.",
          "Use http://localhost:PORT or http://127.0.0.1:PORT; other names are refused so that web pages cannot read this node by DNS rebinding.");

  public static final Problem RATE_LIMITED =
      of(
              429,
              "too-fast",
              "Too many requests",
              "This address asks more often than the limit.",
              "Wait, then ask less often; see the limits in /openapi.yaml.")
          .retryAfter(1);

  public static final Problem INTERNAL =
      of(
          500,
          "internal",
          "Fault of the node",
          "The node could not answer because of a fault of its own.",
          "Look into the node's log at this time and report it.");

  public static final Problem INDEX_UNREADABLE =
      of(
          500,
          "index-unreadable",
          "Message index unreadable",
          "The index of messages could not be read from disk.",
          "Look at the component store in /v1/status and into the node's log; traffic does not depend on the index.");

  public static final Problem NO_CHAIN_FILES =
      of(
          404,
          "no-chain-files",
          "No chain files",
          "This node was not told where the bridge's contracts are.",
          "Name the files that `mallard deploy` wrote in api.chain-files, and restart the node.");

  public static final Problem CHAIN_UNREACHABLE =
      of(
              503,
              "chain-away",
              "A chain is unreachable",
              "A node of one of the two chains doesn't answer, or not in time.",
              "Ask again in a few seconds. An operator looks at `rpc` in the files of api.chain-files.")
          .retryAfter(5);

  public static final Problem BUSY =
      of(503, "busy", "Too busy", "Too many ask at once.", "Ask again in a second.").retryAfter(1);

  public static final Problem NOT_READY =
      of(
              503,
              "not-ready",
              "Not ready",
              "The reasons need the token.",
              "send Authorization: Bearer TOKEN, or run `mallard doctor`")
          .retryAfter(5);

  private static Problem of(int status, String kind, String title, String detail, String remedy) {
    return new Problem(
        URN + kind, title, status, detail, remedy, List.of(), List.of(), OptionalInt.empty());
  }

  private Problem retryAfter(int seconds) {
    return new Problem(
        type, title, status, detail, remedy, errors, reasons, OptionalInt.of(seconds));
  }

  /** Returns this problem with a sentence appended to its detail. */
  public Problem withNote(String sentence) {
    return new Problem(
        type, title, status, detail + " " + sentence, remedy, errors, reasons, retryAfterSeconds);
  }

  static Problem badParameters(List<Parameters.ParameterError> errors) {
    String detail =
        errors.size() == 1
            ? "Parameter " + errors.getFirst().parameter() + " is wrong."
            : errors.size() + " parameters are wrong.";
    return new Problem(
        URN + "bad-parameter",
        "Bad parameter",
        400,
        detail,
        errors.getFirst().remedy(),
        errors,
        List.of(),
        OptionalInt.empty());
  }

  /**
   * Returns the 404 problem for an unknown stream, which lists the streams that the node serves.
   */
  public static Problem noSuchStream(List<String> known) {
    return of(
        404,
        "no-such-stream",
        "No such stream",
        "This node does not serve that stream.",
        "Its streams are " + String.join(", ", known) + ".");
  }

  static Problem notAcceptable(List<String> offered) {
    return of(
        406,
        "not-acceptable",
        "Not acceptable",
        "The Accept header excludes what is served here.",
        "Accept " + String.join(" or ", offered) + ".");
  }

  static Problem tooLong(int status) {
    return of(
        status,
        "too-long",
        status == 414 ? "URI too long" : "Headers too long",
        "The request line or the headers are longer than the limit.",
        "Shorten them; see the limits in /openapi.yaml.");
  }

  /** Returns the 503 problem that lists the failed health checks. Only operators may receive it. */
  public static Problem notReady(List<Health> reasons) {
    return new Problem(
        URN + "not-ready",
        "Not ready",
        503,
        reasons.size() == 1
            ? reasons.getFirst().component() + ": " + reasons.getFirst().detail()
            : reasons.size() + " things stand in the way.",
        reasons.getFirst().remedy(),
        List.of(),
        reasons,
        OptionalInt.of(5));
  }
}
