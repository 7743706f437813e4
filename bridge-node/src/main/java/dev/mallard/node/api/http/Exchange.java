package dev.mallard.node.api.http;

import dev.mallard.chain.MessageId;
import dev.mallard.node.api.json.Json;
import java.util.Optional;

/**
 * An HTTP request as a REST operation's handler receives it, together with the writer for its
 * response.
 *
 * @param pathParameter the decoded value of the path's placeholder, or an empty string if the path
 *     has none
 * @param mediaType the negotiated media type of the response
 * @param isOperator whether the client may see the node's operational state
 */
public record Exchange(
    Request request,
    Parameters parameters,
    String pathParameter,
    String mediaType,
    boolean isOperator,
    ResponseWriter writer) {
  /** Responds with status 200 and a record or map serialized as JSON. */
  public void sendJson(Object document) {
    sendText(Operation.JSON, Json.write(document));
  }

  /** Responds with status 200 and the given body. */
  public void sendText(String contentType, String text) {
    writer.send(Response.of(200, contentType, text));
  }

  /** Responds with an RFC 9457 problem document and its error status. */
  public void sendProblem(Problem problem) {
    writer.send(Response.of(problem));
  }

  /**
   * Parses the message ID in the path. If it is malformed, records an error in the parameters and
   * returns empty.
   */
  public Optional<MessageId> messageId() {
    String remedy = "use the form SOURCE-DESTINATION-INDEX, for example 31337-31338-7";
    return parameters.path("id", pathParameter, remedy, MessageId::parse);
  }

  /**
   * Returns whether all parameters read so far are valid. If not, also responds with status 400.
   */
  public boolean checkParameters() {
    if (parameters.errors().isEmpty()) {
      return true;
    }
    sendProblem(Problem.badParameters(parameters.errors()));
    return false;
  }
}
