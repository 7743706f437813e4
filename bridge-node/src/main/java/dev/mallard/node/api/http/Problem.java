package dev.mallard.node.api.http;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.Unknown;
import java.util.List;
import java.util.Optional;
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
    Optional<Unknown> unknown,
    @JsonIgnore OptionalInt retryAfterSeconds) {

  static final String MEDIA_TYPE = "application/problem+json";
  private static final String URN = "urn:mallard:problem:";

  public static final Problem BAD_REQUEST =
      of(
          400,
          "bad-request",
          "Bad request",
          "The HTTP request is malformed.",
          "Send a well-formed HTTP/1.1 GET request.");

  public static final Problem UNAUTHORIZED =
      of(
          401,
          "unauthorized",
          "Token required",
          "The token is missing or wrong. Through a proxy, an operator's route always needs one.",
          "Send the header Authorization: Bearer TOKEN with the token of this node's"
              + " api.token-file.");

  public static final Problem FOREIGN_ORIGIN =
      of(
          403,
          "foreign-origin",
          "Origin not allowed",
          "This node does not allow cross-origin requests from the page's origin.",
          "Add the page's origin to api.allowed-origins, for example \"https://app.example.org\".");

  public static final Problem PRIVATE_PAYLOADS =
      of(
          403,
          "private-payloads",
          "Payloads are private",
          "This node bridges an etcd cluster and does not serve bundles, because they contain keys"
              + " and values.",
          "Read the keys from etcd; /v1/messages shows each message's size and progress.");

  public static final Problem NO_WEB_UI =
      of(
          404,
          "no-page",
          "No web UI",
          "This node was built without the web UI.",
          "See /openapi.yaml for the REST API, or install a release.");

  public static final Problem NO_SUCH_PATH =
      of(
          404,
          "no-such-path",
          "No such path",
          "This node does not serve that path.",
          "See /openapi.yaml for the available paths.");

  private static final Problem NO_SUCH_MESSAGE =
      of(
          404,
          "no-such-message",
          "No such message",
          "This node does not know that message: it has not been sent, or has not reached this node yet.",
          "Check the id; retry after a few blocks, or query a node of the other chain.");

  public static final Problem STREAM_NOT_SERVED =
      new Problem(
          URN + "no-such-stream",
          "No such stream",
          404,
          "This node does not serve that route, and sees none of its messages.",
          "Query a node of its source or destination, or the chains with `mallard message`.",
          List.of(),
          List.of(),
          Optional.of(Unknown.NOT_SERVED),
          OptionalInt.empty());

  public static final Problem NO_DETAILS_YET =
      of(
          404,
          "no-details-yet",
          "No details yet",
          "This node has not found the message's transaction on the source chain.",
          "Retry in a few seconds, or query a node of the source chain; its RPC endpoint must still"
              + " have the transaction receipt.");

  public static final Problem WRONG_METHOD =
      of(405, "wrong-method", "Method not allowed", "This API is read-only.", "Use GET or HEAD.");

  public static final Problem BODY_REFUSED =
      of(
          413,
          "body-refused",
          "Request body not allowed",
          "The request carries a body.",
          "Send the request without a body: this API is read-only.");

  public static final Problem FOREIGN_HOST =
      of(
          421,
          "foreign-host",
          "Host not allowed",
          "The Host header is not a loopback name.",
          "Use http://localhost:PORT or http://127.0.0.1:PORT; other names are refused so that web"
              + " pages cannot read this node by DNS rebinding. A reverse proxy must send Host:"
              + " localhost; see docs/operate/PROXY.md.");

  public static final Problem RATE_LIMITED =
      of(
              429,
              "too-fast",
              "Too many requests",
              "This address has exceeded the rate limit.",
              "Wait, then lower the request rate; see the limits in /openapi.yaml.")
          .retryAfter(1);

  public static final Problem INTERNAL =
      of(
          500,
          "internal",
          "Internal error",
          "The request failed because of an internal error.",
          "Find the error in the node's log and report it.");

  public static final Problem INDEX_UNREADABLE =
      of(
          500,
          "index-unreadable",
          "Message index unreadable",
          "The message index could not be read from disk.",
          "See the store health check in /v1/status, and the node's log; message delivery does not"
              + " depend on the index.");

  public static final Problem NO_CHAIN_FILES =
      of(
          404,
          "no-chain-files",
          "No chain files",
          "This node is not configured with the addresses of the bridge's contracts.",
          "Set api.chain-files to the files that `mallard deploy` wrote, and run `mallard reload`.");

  public static final Problem CHAIN_UNREACHABLE =
      of(
              503,
              "chain-away",
              "A chain is unreachable",
              "The RPC endpoint of one of the two chains failed or timed out.",
              "Retry in a few seconds. Operators should check `rpc` in the files of"
                  + " api.chain-files.")
          .retryAfter(5);

  public static final Problem BUSY =
      of(503, "busy", "Too busy", "There are too many concurrent requests.", "Retry in a second.")
          .retryAfter(1);

  public static final Problem WATCHER_NOT_READY =
      of(
              503,
              "not-ready",
              "Not ready",
              "The watcher has a critical alert, or has not read all chains yet.",
              "see /v1/watch")
          .retryAfter(5);

  public static final Problem NOT_READY =
      of(
              503,
              "not-ready",
              "Not ready",
              "The failed health checks are shown only with the token.",
              "send Authorization: Bearer TOKEN, or run `mallard doctor`")
          .retryAfter(5);

  private static Problem of(int status, String kind, String title, String detail, String remedy) {
    return new Problem(
        URN + kind,
        title,
        status,
        detail,
        remedy,
        List.of(),
        List.of(),
        Optional.empty(),
        OptionalInt.empty());
  }

  private Problem retryAfter(int seconds) {
    return new Problem(
        type, title, status, detail, remedy, errors, reasons, unknown, OptionalInt.of(seconds));
  }

  /** Returns a copy of this error response with a sentence appended to its {@code detail} text. */
  public Problem withNote(String sentence) {
    return new Problem(
        type,
        title,
        status,
        detail + " " + sentence,
        remedy,
        errors,
        reasons,
        unknown,
        retryAfterSeconds);
  }

  /** Returns the 404 error response for a message, with the reason if it exists or may exist. */
  public static Problem noSuchMessage(Optional<Unknown> unknown) {
    if (unknown.equals(Optional.of(Unknown.NOT_SERVED))) {
      return STREAM_NOT_SERVED;
    }
    return unknown
        .map(gap ->
            new Problem(
                NO_SUCH_MESSAGE.type,
                NO_SUCH_MESSAGE.title,
                NO_SUCH_MESSAGE.status,
                "That message may exist, but " + gap.detail() + ".",
                gap.resolvesItself()
                    ? "Retry later, or query another node."
                    : "Query another node, or the chains with `mallard message`.",
                List.of(),
                List.of(),
                unknown,
                OptionalInt.empty()))
        .orElse(NO_SUCH_MESSAGE);
  }

  static Problem badParameters(List<Parameters.ParameterError> errors) {
    String detail =
        errors.size() == 1
            ? "Parameter " + errors.getFirst().parameter() + " is invalid."
            : errors.size() + " parameters are invalid.";
    return new Problem(
        URN + "bad-parameter",
        "Bad parameter",
        400,
        detail,
        errors.getFirst().remedy(),
        errors,
        List.of(),
        Optional.empty(),
        OptionalInt.empty());
  }

  /**
   * Returns the 404 error response for an unknown stream, which lists the streams that the node
   * serves.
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
        "The Accept header excludes all media types of this operation.",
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

  /**
   * Returns the 503 error response that lists the failed health checks. It reveals the node's
   * internal state, so it may be sent only to the node's operator.
   */
  public static Problem notReady(List<Health> reasons) {
    return new Problem(
        URN + "not-ready",
        "Not ready",
        503,
        reasons.size() == 1
            ? reasons.getFirst().component() + ": " + reasons.getFirst().detail()
            : reasons.size() + " health checks are failing.",
        reasons.getFirst().remedy(),
        List.of(),
        reasons,
        Optional.empty(),
        OptionalInt.of(5));
  }
}
