import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.StringEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds each Prometheus metric's labels in the bytecode. It looks for calls that pass the metric's
 * name and, as the last argument, an array or list of alternating label names and values. If a
 * call passes the name without labels, the search continues in the called method.
 */
final class MetricLabels {
  private static final List<String> LABEL_TYPES =
      List.of(String[].class.descriptorString(), List.class.descriptorString());

  private final Program program;
  private final Set<String> facts = new TreeSet<>();

  private MetricLabels(Program program) {
    this.program = program;
  }

  static Set<String> facts(Program program, List<ClassModel> classes) {
    MetricLabels labels = new MetricLabels(program);
    for (ClassModel model : classes) {
      for (String metric : namesIn(model)) {
        List<MethodFlow> methods = program.methodsOf(model).toList();
        labels.addCalls(metric, methods, new Value.Constant(metric)::equals);
      }
    }
    return labels.facts;
  }

  /** Returns the metric names among a class's string constants. Scraping a running node would miss some, because no single node publishes every metric. */
  static List<String> namesIn(ClassModel model) {
    List<String> names = new ArrayList<>();
    for (var entry : model.constantPool()) {
      if (entry instanceof StringEntry text && text.stringValue().matches("mallard_\\w+")) {
        names.add(text.stringValue());
      }
    }
    return names;
  }

  private void addCalls(String metric, List<MethodFlow> methods, Predicate<Value> isName) {
    List<Value.Call> calls =
        methods.stream()
            .flatMap(method -> method.calls.stream())
            .filter(call -> call.arguments().stream().anyMatch(isName))
            .toList();
    if (calls.isEmpty()) {
      throw unreadable(metric);
    }
    for (Value.Call call : calls) {
      var type = call.target().methodType();
      if (LABEL_TYPES.contains(type.parameterList().getLast().descriptorString())) {
        addLabels(metric, call.arguments().getLast());
      } else {
        addCalls(
            metric,
            program.bodyOf(call.target()).toList(),
            value ->
                value instanceof Value.Parameter parameter
                    && isName.test(call.arguments().get(parameter.index())));
      }
    }
  }

  private void addLabels(String metric, Value labels) {
    if (labels instanceof Value.NewArray array && !array.elements().containsKey(-1)) {
      addPairs(metric, List.copyOf(array.elements().values()));
    } else if (labels instanceof Value.Call call && call.isCallOf(List.class, "of")) {
      addPairs(metric, call.arguments());
    } else {
      List<Value> origins = program.originsOf(labels);
      if (origins.isEmpty()) {
        throw unreadable(metric);
      }
      origins.forEach(origin -> addLabels(metric, origin));
    }
  }

  private void addPairs(String metric, List<Value> pairs) {
    for (int i = 0; i < pairs.size(); i += 2) {
      if (!(pairs.get(i) instanceof Value.Constant(String label))) {
        throw unreadable(metric);
      }
      facts.add(metric + " " + label);
      for (String word : EnumWords.of(program, pairs.get(i + 1))) {
        facts.add(metric + " " + label + "=" + word);
      }
    }
  }

  private static IllegalStateException unreadable(String metric) {
    return new IllegalStateException(
        "Cannot read the labels of " + metric + ": pass their names as constants with its name.");
  }
}
