package dev.mallard.api.http;

import dev.mallard.api.json.Json;
import dev.mallard.chain.MessageId;
import java.util.Optional;

/**
 * What an operation is asked, and where its response goes.
 *
 * @param pathText what stands for the path's placeholder, decoded; empty if there is none
 * @param mediaType what the client wants of the operation's
 * @param isOperator whether the client may learn how this node does
 */
public record Exchange(
    Request request,
    Parameters parameters,
    String pathText,
    String mediaType,
    boolean isOperator,
    ResponseWriter writer) {
  /** Responds with a record or a map. */
  public void sendJson(Object document) {
    sendText(Operation.JSON, Json.write(document));
  }

  /** Responds with status 200. */
  public void sendText(String contentType, String text) {
    writer.send(Response.of(200, contentType, text));
  }

  /** Responds with an error. */
  public void sendProblem(Problem problem) {
    writer.send(Response.of(problem));
  }

  /** The message that the path names; if it names none, that is noted in the parameters. */
  public Optional<MessageId> messageId() {
    String remedy = "write SOURCE-DESTINATION-INDEX, for example 31337-31338-7";
    return parameters.path("id", pathText, remedy, MessageId::parse);
  }

  /** Whether all parameters are good; if not, the problem has been sent. */
  public boolean checkParameters() {
    if (parameters.mistakes().isEmpty()) {
      return true;
    }
    sendProblem(Problem.badParameters(parameters.mistakes()));
    return false;
  }
}
