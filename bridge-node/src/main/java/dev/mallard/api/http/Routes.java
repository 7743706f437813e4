package dev.mallard.api.http;

import java.util.List;
import java.util.Optional;

/** From a request to the operation that answers it. */
final class Routes {
  private static final String PLACEHOLDER = ":id";

  private final RequestFilter filter;
  private final List<Operation> operations;
  private final Page page;
  private final FaultLog faults;

  Routes(RequestFilter filter, List<Operation> operations, Page page, FaultLog faults) {
    this.filter = filter;
    this.operations = operations;
    this.page = page;
    this.faults = faults;
  }

  void answer(Request request, Outlet outlet) {
    Optional<Problem> refused = filter.checkRequest(request);
    if (refused.isPresent()) {
      outlet.send(Answer.of(refused.get()));
      return;
    }
    if (Origins.isPreflight(request)) {
      outlet.send(Origins.preflight(request));
      return;
    }
    for (Operation operation : operations) {
      Optional<String> pathText = match(operation.path(), request.path());
      if (pathText.isPresent()) {
        run(operation, request, pathText.get(), outlet);
        return;
      }
    }
    outlet.send(page.answer(request));
  }

  /** What stands for the placeholder, empty text if there is none; empty if the paths differ. */
  private static Optional<String> match(String pattern, String path) {
    int place = pattern.indexOf(PLACEHOLDER);
    if (place < 0) {
      return pattern.equals(path) ? Optional.of("") : Optional.empty();
    }
    String end = pattern.substring(place + PLACEHOLDER.length());
    int to = path.length() - end.length();
    boolean isFitting =
        to >= place && path.startsWith(pattern.substring(0, place)) && path.endsWith(end);
    return isFitting
        ? Optional.of(path.substring(place, to)).filter(text -> text.indexOf('/') < 0)
        : Optional.empty();
  }

  private void run(Operation operation, Request request, String pathText, Outlet outlet) {
    if (!request.isReading()) {
      outlet.send(Answer.of(Problem.WRONG_METHOD));
      return;
    }
    Optional<String> mediaType =
        Optional.ofNullable(request.headers().get("Accept"))
            .map(header -> AcceptHeader.parse(header).choose(operation.mediaTypes()))
            .orElse(Optional.of(operation.mediaTypes().getFirst()));
    if (mediaType.isEmpty()) {
      outlet.send(Answer.of(Problem.notAcceptable(operation.mediaTypes())));
      return;
    }
    Parameters parameters = new Parameters(request.query(), operation.parameters());
    Exchange exchange =
        new Exchange(
            request, parameters, pathText, mediaType.get(), filter.isOperator(request), outlet);
    if (!operation.parameters().isEmpty() || exchange.checkParameters()) {
      try {
        operation.handler().accept(exchange);
      } catch (RuntimeException fault) {
        faults.log("Answering " + operation.path() + " failed; please report this", fault);
        exchange.sendProblem(Problem.INTERNAL);
      }
    }
  }
}
