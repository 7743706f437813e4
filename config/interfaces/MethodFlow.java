import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariableType;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The calls, field writes and results of one compiled method, with their operands as {@link
 * Value}s. The analysis makes one forward pass over the bytecode, so it misses values that
 * flow from one iteration of a loop to the next.
 */
final class MethodFlow {
  record Write(Value.Member field, Value value) {}

  /** The JVM's operand stack and local variables at one instruction. The stack has one entry per slot, so a long or a double takes two. */
  private record Frame(List<Value> stack, Map<Integer, Value> locals) {
    Frame copy() {
      return new Frame(new ArrayList<>(stack), new HashMap<>(locals));
    }

    Frame merge(Frame other) {
      for (int i = 0; i < stack.size(); i++) {
        stack.set(i, either(stack.get(i), other.stack.get(i)));
      }
      other.locals.forEach((slot, value) -> locals.merge(slot, value, Frame::either));
      return this;
    }

    private static Value either(Value first, Value second) {
      return first == second ? first : new Value.Either(first, second);
    }
  }

  final Value.Member method;
  final List<Value.Call> calls = new ArrayList<>();
  final List<Write> writes = new ArrayList<>();
  final List<Value> results = new ArrayList<>();

  private final CodeAttribute code;
  private final List<LocalVariableType> generics = new ArrayList<>();
  private final Map<Label, Frame> jumps = new HashMap<>();
  private Frame frame = new Frame(new ArrayList<>(), new HashMap<>());
  private boolean fallsThrough = true;
  private int offset;

  MethodFlow(ClassDesc owner, MethodModel model) {
    method =
        new Value.Member(owner, model.methodName().stringValue(), model.methodType().stringValue());
    code = (CodeAttribute) model.code().orElseThrow();
    List<ClassDesc> parameters = new ArrayList<>(model.methodTypeSymbol().parameterList());
    if (!model.flags().has(AccessFlag.STATIC)) {
      parameters.addFirst(owner);
    }
    for (int i = 0, slot = 0; i < parameters.size(); slot += size(parameters.get(i++))) {
      frame.locals.put(slot, new Value.Parameter(method, i, parameters.get(i)));
    }
    for (CodeElement element : code) {
      switch (element) {
        case LocalVariableType variable -> generics.add(variable);
        case ExceptionCatch handler ->
            jumps.put(
                handler.handler(),
                new Frame(new ArrayList<>(List.of(Value.UNKNOWN)), new HashMap<>()));
        case LabelTarget target -> arriveAt(target.label());
        case Instruction instruction -> {
          execute(instruction);
          offset += instruction.sizeInBytes();
        }
        default -> {}
      }
    }
  }

  static Value.Member member(MemberRefEntry entry) {
    return new Value.Member(
        entry.owner().asSymbol(), entry.name().stringValue(), entry.type().stringValue());
  }

  private void arriveAt(Label label) {
    Frame jumped = jumps.remove(label);
    if (jumped == null) {
      return;
    }
    if (fallsThrough) {
      frame.merge(jumped);
    } else {
      // An exception handler's frame starts without locals, so it inherits the current ones.
      frame.locals.forEach(jumped.locals::putIfAbsent);
      frame = jumped;
    }
    fallsThrough = true;
  }

  private void jumpTo(Label label) {
    jumps.merge(label, frame.copy(), Frame::merge);
  }

  private void execute(Instruction instruction) {
    switch (instruction) {
      case ConstantInstruction i -> push(new Value.Constant(i.constantValue()), i.typeKind());
      case LoadInstruction i -> push(local(i.slot()), i.typeKind());
      case StoreInstruction i -> frame.locals.put(i.slot(), pop(i.typeKind().slotSize()));
      case IncrementInstruction i -> frame.locals.put(i.slot(), Value.UNKNOWN);
      case FieldInstruction i -> access(i);
      case InvokeInstruction i -> {
        List<Value> arguments = popArguments(i.typeSymbol());
        if (i.opcode() != Opcode.INVOKESTATIC) {
          arguments.addFirst(pop(1));
        }
        calls.add(new Value.Call(method, member(i.method()), arguments));
        push(calls.getLast(), TypeKind.from(i.typeSymbol().returnType()));
      }
      case InvokeDynamicInstruction i -> invokeDynamic(i);
      case NewObjectInstruction i -> replace(0, new Value.Instance(i.className().asSymbol()));
      case NewReferenceArrayInstruction i ->
          replace(1, new Value.NewArray(i.componentType().asSymbol().arrayType(), new TreeMap<>()));
      case NewPrimitiveArrayInstruction _ -> replace(1, Value.UNKNOWN);
      case NewMultiArrayInstruction i -> replace(i.dimensions(), Value.UNKNOWN);
      case ArrayLoadInstruction i -> push(new Value.Element(pop(2)), i.typeKind());
      case ArrayStoreInstruction i -> {
        Value element = pop(i.typeKind().slotSize());
        Value index = pop(1);
        if (pop(1) instanceof Value.NewArray array) {
          array.elements().put(index instanceof Value.Constant(Integer at) ? at : -1, element);
        }
      }
      case TypeCheckInstruction i -> replace(0, new Value.Cast(pop(1), i.type().asSymbol()));
      case ConvertInstruction i -> {
        pop(i.fromType().slotSize());
        push(Value.UNKNOWN, i.toType());
      }
      case OperatorInstruction i -> operate(i);
      case StackInstruction i -> shuffle(i.opcode());
      case MonitorInstruction _ -> pop(1);
      case BranchInstruction i -> {
        String name = i.opcode().name();
        fallsThrough = name.startsWith("IF");
        pop(name.startsWith("IF_") ? 2 : fallsThrough ? 1 : 0);
        jumpTo(i.target());
      }
      case TableSwitchInstruction i -> select(i.cases(), i.defaultTarget());
      case LookupSwitchInstruction i -> select(i.cases(), i.defaultTarget());
      case ReturnInstruction i -> {
        results.add(pop(i.typeKind().slotSize()));
        fallsThrough = false;
      }
      case ThrowInstruction _ -> fallsThrough = false;
      default -> throw new IllegalStateException(method + " has an unsupported " + instruction);
    }
  }

  private Value local(int slot) {
    Value value = frame.locals.getOrDefault(slot, Value.UNKNOWN);
    for (LocalVariableType variable : generics) {
      if (variable.slot() == slot
          && code.labelToBci(variable.startScope()) <= offset
          && offset < code.labelToBci(variable.endScope())) {
        return new Value.Generic(value, variable.signatureSymbol());
      }
    }
    return value;
  }

  private void access(FieldInstruction instruction) {
    Value.Member field = member(instruction.field());
    Opcode opcode = instruction.opcode();
    boolean isWrite = opcode == Opcode.PUTFIELD || opcode == Opcode.PUTSTATIC;
    if (isWrite) {
      writes.add(new Write(field, pop(size(instruction.typeSymbol()))));
    }
    pop(opcode == Opcode.GETFIELD || opcode == Opcode.PUTFIELD ? 1 : 0);
    if (!isWrite) {
      push(new Value.FieldRead(field), TypeKind.from(instruction.typeSymbol()));
    }
  }

  /**
   * Simulates an {@code invokedynamic} instruction. If it creates a lambda or a method reference,
   * records a call of the implementing method.
   */
  private void invokeDynamic(InvokeDynamicInstruction instruction) {
    List<Value> arguments = popArguments(instruction.typeSymbol());
    var bootstrap = instruction.bootstrapArgs();
    if (bootstrap.size() >= 3
        && bootstrap.get(1) instanceof DirectMethodHandleDesc body
        && bootstrap.get(2) instanceof MethodTypeDesc type) {
      if (body.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
        arguments.addFirst(new Value.Instance(body.owner()));
      }
      type.parameterList().forEach(parameter -> arguments.add(new Value.Instance(parameter)));
      var target = new Value.Member(body.owner(), body.methodName(), body.lookupDescriptor());
      calls.add(new Value.Call(method, target, arguments));
      frame.stack.add(new Value.Lambda(calls.getLast()));
    } else {
      ClassDesc result = instruction.typeSymbol().returnType();
      push(new Value.Instance(result), TypeKind.from(result));
    }
  }

  private void operate(OperatorInstruction instruction) {
    int size = instruction.typeKind().slotSize();
    pop(
        switch (instruction.opcode()) {
          case ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> size;
          case LSHL, LSHR, LUSHR -> size + 1;
          default -> 2 * size;
        });
    boolean isComparison = instruction.opcode().name().contains("CMP");
    push(Value.UNKNOWN, isComparison ? TypeKind.INT : instruction.typeKind());
  }

  private void shuffle(Opcode opcode) {
    switch (opcode) {
      case POP -> pop(1);
      case POP2 -> pop(2);
      case DUP -> duplicate(1, 0);
      case DUP_X1 -> duplicate(1, 1);
      case DUP_X2 -> duplicate(1, 2);
      case DUP2 -> duplicate(2, 0);
      case DUP2_X1 -> duplicate(2, 1);
      case DUP2_X2 -> duplicate(2, 2);
      default -> frame.stack.add(frame.stack.remove(frame.stack.size() - 2)); // SWAP
    }
  }

  private void duplicate(int slots, int skipped) {
    int top = frame.stack.size();
    frame.stack.addAll(top - slots - skipped, List.copyOf(frame.stack.subList(top - slots, top)));
  }

  private void select(List<SwitchCase> cases, Label otherwise) {
    pop(1);
    cases.forEach(each -> jumpTo(each.target()));
    jumpTo(otherwise);
    fallsThrough = false;
  }

  private List<Value> popArguments(MethodTypeDesc type) {
    List<Value> arguments = new ArrayList<>();
    type.parameterList().reversed().forEach(parameter -> arguments.addFirst(pop(size(parameter))));
    return arguments;
  }

  private void replace(int slots, Value value) {
    pop(slots);
    frame.stack.add(value);
  }

  private void push(Value value, TypeKind kind) {
    for (int i = 0; i < kind.slotSize(); i++) {
      frame.stack.add(value);
    }
  }

  /** Pops the given number of stack slots, and returns the value in the deepest one. */
  private Value pop(int slots) {
    Value value = Value.UNKNOWN;
    for (int i = 0; i < slots; i++) {
      value = frame.stack.removeLast();
    }
    return value;
  }

  private static int size(ClassDesc type) {
    return TypeKind.from(type).slotSize();
  }
}
