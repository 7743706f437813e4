import java.lang.classfile.Signature;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;

/** Describes where a value in a method's bytecode comes from, such as a parameter or a call. */
sealed interface Value {
  Value UNKNOWN = new Instance(ConstantDescs.CD_Object);

  /** A method or a field. The descriptor tells overloads apart. */
  record Member(ClassDesc owner, String name, String descriptor) {
    MethodTypeDesc methodType() {
      return MethodTypeDesc.ofDescriptor(descriptor);
    }

    @Override
    public String toString() {
      return owner.displayName() + "." + name;
    }
  }

  record Constant(Object value) implements Value {}

  /** A value of which only the class is known. */
  record Instance(ClassDesc type) implements Value {}

  /** A method's parameter. In an instance method, index 0 is the receiver, as in {@link Call#arguments}. */
  record Parameter(Member method, int index, ClassDesc type) implements Value {}

  /** The value of a local variable that was declared with a generic type. */
  record Generic(Value value, Signature type) implements Value {}

  record FieldRead(Member field) implements Value {}

  /**
   * An array that the analysed method creates, with the stored elements by index. The key -1 stands
   * for any index that is not a constant.
   */
  record NewArray(ClassDesc type, Map<Integer, Value> elements) implements Value {}

  record Cast(Value value, ClassDesc type) implements Value {}

  /** A lambda or a method reference, represented by a call of the method that implements it. */
  record Lambda(Call body) implements Value {}

  record Element(Value array) implements Value {}

  /** One of two values, depending on a branch. */
  record Either(Value first, Value second) implements Value {}

  /**
   * A method call, which also stands for its return value. The receiver, if there is one, is the
   * first argument.
   */
  record Call(Member caller, Member target, List<Value> arguments) implements Value {
    boolean isStatic() {
      return arguments.size() == target.methodType().parameterCount();
    }

    boolean isCallOf(Class<?> type, String name) {
      return target.name().equals(name)
          && target.owner().descriptorString().equals(type.descriptorString());
    }
  }
}
