package dev.mallard.node.api.http;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Routes each request: first through the {@link RequestFilter}, then to the matching operation, and
 * otherwise to the web UI's files.
 */
final class Routes {
  private static final String REQUEST = "request";

  private final Router router;
  private final RequestFilter filter;
  private final OriginPolicy origins;
  private final InternalErrorLog errorLog;

  Routes(
      Vertx vertx,
      RequestFilter filter,
      OriginPolicy origins,
      List<Operation> operations,
      WebUi webUi,
      InternalErrorLog errorLog) {
    this.filter = filter;
    this.origins = origins;
    this.errorLog = errorLog;
    router = Router.router(vertx).errorHandler(400, this::onFailure);
    router.route().handler(this::admit).failureHandler(this::onFailure);
    for (Operation operation : operations) {
      router.route(operation.path()).handler(context -> run(operation, context));
    }
    router
        .route()
        .handler(to -> SingleRequestConnection.of(to.request()).send(webUi.response(admitted(to))));
  }

  void handle(HttpServerRequest request) {
    try {
      router.handle(request);
    } catch (IndexOutOfBoundsException badHost) {
      // Vert.x's parser throws this for a malformed Host header.
      refuseUnreadable(request);
    }
  }

  static void refuseUnreadable(HttpServerRequest request) {
    Problem problem =
        switch (request.decoderResult().cause()) {
          case TooLongHttpLineException _ -> Problem.tooLong(414);
          case TooLongHttpHeaderException _ -> Problem.tooLong(431);
          case null, default -> Problem.BAD_REQUEST;
        };
    SingleRequestConnection.of(request).send(Response.of(problem));
  }

  private void admit(RoutingContext context) {
    SingleRequestConnection connection = SingleRequestConnection.of(context.request());
    Optional<Request> read =
        Request.read(connection.client(), connection.isForwarded(), context.request());
    if (read.isEmpty()) {
      connection.send(Response.of(Problem.BAD_REQUEST));
      return;
    }
    Request request = read.get();
    context.response().headers().addAll(origins.headersFor(request));
    Optional<Problem> refused = filter.checkRequest(request);
    if (refused.isPresent()) {
      connection.send(Response.of(refused.get()));
    } else if (OriginPolicy.isPreflight(request)) {
      connection.send(OriginPolicy.preflight(request));
    } else if (!request.hasPath(context.normalizedPath())) {
      // Access was checked for the raw path, but the router matches the normalized path. If they
      // could differ, the public /v1/messages/../status would reach the protected /v1/status.
      connection.send(Response.of(Problem.NO_SUCH_PATH));
    } else {
      context.put(REQUEST, request).next();
    }
  }

  private static Request admitted(RoutingContext context) {
    return Objects.requireNonNull(context.get(REQUEST));
  }

  private void run(Operation operation, RoutingContext context) {
    Request request = admitted(context);
    SingleRequestConnection connection = SingleRequestConnection.of(context.request());
    Optional<String> mediaType =
        AcceptHeader.parse(request.header("Accept").orElse("*/*")).choose(operation.mediaTypes());
    if (!request.isGetOrHead()) {
      connection.send(Response.of(Problem.WRONG_METHOD));
    } else if (mediaType.isEmpty()) {
      connection.send(Response.of(Problem.notAcceptable(operation.mediaTypes())));
    } else {
      Exchange exchange =
          new Exchange(
              request,
              new Parameters(request.query(), operation.parameters()),
              context.pathParams().getOrDefault("id", ""),
              mediaType.get(),
              filter.isOperator(request),
              connection);
      if (!operation.parameters().isEmpty() || exchange.checkParameters()) {
        operation.handler().accept(exchange);
      }
    }
  }

  /** Sends an error response when Vert.x has rejected a request or a handler has thrown. */
  private void onFailure(RoutingContext context) {
    Problem problem = context.statusCode() == 404 ? Problem.NO_SUCH_PATH : Problem.BAD_REQUEST;
    Throwable fault = context.failure();
    if (context.statusCode() == 500 && fault != null) {
      errorLog.log("Responding to a REST request failed; please report this", fault);
      problem = Problem.INTERNAL;
    }
    SingleRequestConnection.of(context.request()).send(Response.of(problem));
  }
}
