package dev.troupe.core.runner;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads which methods the code of a class calls; see chapter 4 of the JVM specification. Unlike a
 * bytecode library, it accepts the class files of any later JDK.
 */
final class ClassFile {
  /** A method, with the JVM's notation for its class and its type. */
  record Method(String owner, String name, String descriptor) {
    static Method of(StackFrame frame) {
      return new Method(
          frame.getClassName().replace('.', '/'), frame.getMethodName(), frame.getDescriptor());
    }

    /** Returns the returned class; empty for void, a primitive type or an array. */
    String returned() {
      int start = descriptor.indexOf(")L");
      return start < 0 ? "" : descriptor.substring(start + 2, descriptor.length() - 1);
    }

    /** Returns the classes among the parameters, or among their elements if they are arrays. */
    List<String> parameters() {
      return CLASS
          .matcher(descriptor.substring(0, descriptor.indexOf(')')))
          .results()
          .map(it -> it.group(1))
          .toList();
    }
  }

  record Invocation(
      Method method, boolean dropsResult, boolean storesResult, boolean storesUnread) {}

  /**
   * A lambda or a method reference.
   *
   * @param isVoid whether its interface discards what the target returns
   * @param passedTo the next method that takes its interface
   */
  record Lambda(Method target, boolean isVoid, Optional<Method> passedTo) {}

  private record CallSite(int bootstrap, int nameAndType) {}

  private record Handle(int kind, int method) {}

  private record MethodRef(int owner, int nameAndType) {}

  private record NameAndType(int name, int descriptor) {}

  @SuppressWarnings("ArrayRecordComponent") // It is private, and never compared.
  private record Body(Method method, byte[] code, NavigableMap<Integer, Integer> lines) {
    /**
     * Returns where a frame may be in this code. Its bytecode index serves only if its line is
     * unknown, because an agent such as JaCoCo shifts the index.
     */
    IntStream positionsOf(StackFrame frame) {
      return IntStream.range(0, method.equals(Method.of(frame)) ? code.length : 0)
          .filter(
              at ->
                  frame.getLineNumber() < 0
                      ? at == frame.getByteCodeIndex()
                      : lineOf(at) == frame.getLineNumber());
    }

    private int lineOf(int at) {
      var line = lines.floorEntry(at);
      return line == null ? 0 : line.getValue();
    }
  }

  private static final Pattern CLASS = Pattern.compile("L([^;]+);");

  /** The forms of astore, and aastore, dup, putstatic, putfield and areturn. */
  private static final List<Integer> STORES =
      List.of(0x3a, 0x4b, 0x4c, 0x4d, 0x4e, 0x53, 0x59, 0xb3, 0xb5, 0xb0);

  private static final int POP = 0x57;
  private static final int INVOKEVIRTUAL = 0xb6;
  private static final int INVOKEINTERFACE = 0xb9;

  private static final int INVOKEDYNAMIC = 0xba;

  private final DataInputStream in;
  private final List<List<Object>> bootstrapArguments = new ArrayList<>();
  private final Object[] constants;
  private final String superclass;
  private final List<Body> bodies = new ArrayList<>();

  ClassFile(byte[] bytes) throws IOException {
    in = new DataInputStream(new ByteArrayInputStream(bytes));
    in.skipNBytes(8); // magic number and version
    constants = new Object[u2()];
    readConstants();
    in.skipNBytes(2); // access flags
    String name = className(u2());
    superclass = className(u2());
    in.skipNBytes(2L * u2()); // interfaces
    readMembers(name); // fields
    readMembers(name); // methods
    readBootstrapMethods();
  }

  /** Returns the calls that these methods make, in the order of their code. */
  List<Invocation> invocationsIn(Predicate<Method> methods) {
    return bodies.stream()
        .filter(it -> methods.test(it.method()))
        .flatMap(it -> invocations(it.code()).stream())
        .toList();
  }

  private List<Invocation> invocations(byte[] code) {
    return IntStream.range(0, code.length)
        .mapToObj(at -> invocation(code, at))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the lambdas that these methods create. */
  List<Lambda> lambdasIn(Predicate<Method> methods) {
    return bodies.stream()
        .filter(it -> methods.test(it.method()))
        .flatMap(it -> IntStream.range(0, it.code().length).mapToObj(at -> lambda(it.code(), at)))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the calls on a frame's line. */
  Stream<Invocation> invocationsAt(StackFrame frame) {
    return bodies.stream()
        .flatMap(body -> body.positionsOf(frame).mapToObj(at -> invocation(body.code(), at)))
        .flatMap(Optional::stream);
  }

  /** Returns the lambda of this type that is the last argument of a call on a frame's line. */
  Optional<Lambda> lastArgument(StackFrame frame, Class<?> type) {
    Predicate<Invocation> takesIt =
        it -> it.method().descriptor().contains(type.descriptorString() + ")");
    return bodies.stream()
        .flatMap(
            body ->
                body.positionsOf(frame)
                    .filter(
                        at -> at >= 5 && invocation(body.code(), at).filter(takesIt).isPresent())
                    .mapToObj(at -> lambda(body.code(), at - 5)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Returns the method of the superclass, if this class does not implement it. */
  Optional<Method> inherited(Method method) {
    return methods().anyMatch(method::equals)
        ? Optional.empty()
        : Optional.of(new Method(superclass, method.name(), method.descriptor()));
  }

  Stream<Method> methods() {
    return bodies.stream().map(Body::method);
  }

  /** An invocation is recognized by its opcode together with a valid reference to a method. */
  private Optional<Invocation> invocation(byte[] code, int at) {
    int opcode = Byte.toUnsignedInt(code[at]);
    int next = at + (opcode == INVOKEINTERFACE ? 5 : 3);
    if (opcode >= INVOKEVIRTUAL
        && opcode <= INVOKEINTERFACE
        && next < code.length
        && operand(code, at) instanceof MethodRef target) {
      int following = Byte.toUnsignedInt(code[next]);
      return Optional.of(
          new Invocation(
              method(target),
              following == POP,
              STORES.contains(following),
              Variables.storesUnread(code, next)));
    }
    return Optional.empty();
  }

  /**
   * The first arguments of a lambda's factory are the type of its interface's method, and its
   * target.
   */
  private Optional<Lambda> lambda(byte[] code, int at) {
    int next = at + 5;
    if (Byte.toUnsignedInt(code[at]) == INVOKEDYNAMIC
        && next < code.length
        && operand(code, at) instanceof CallSite site) {
      List<Object> arguments = bootstrapArguments.get(site.bootstrap());
      if (arguments.size() > 1
          && arguments.get(0) instanceof Integer type
          && arguments.get(1) instanceof Handle handle
          && constants[handle.method()] instanceof MethodRef target) {
        String face =
            new Method("", "", text(((NameAndType) constants[site.nameAndType()]).descriptor()))
                .returned();
        Optional<Method> passedTo =
            IntStream.range(next, code.length)
                .mapToObj(it -> invocation(code, it))
                .flatMap(Optional::stream)
                .map(Invocation::method)
                .filter(it -> it.parameters().contains(face))
                .findFirst();
        return Optional.of(new Lambda(method(target), text(type).endsWith(")V"), passedTo));
      }
    }
    return Optional.empty();
  }

  private @Nullable Object operand(byte[] code, int at) {
    int index = Byte.toUnsignedInt(code[at + 1]) << 8 | Byte.toUnsignedInt(code[at + 2]);
    return index < constants.length ? constants[index] : null;
  }

  private Method method(MethodRef target) {
    var type = (NameAndType) constants[target.nameAndType()];
    return new Method(className(target.owner()), text(type.name()), text(type.descriptor()));
  }

  private void readConstants() throws IOException {
    for (int i = 1; i < constants.length; i++) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case 1 -> constants[i] = in.readUTF();
        case 7, 16 -> constants[i] = u2(); // a class or a method type, by the index of its text
        case 10, 11 -> constants[i] = new MethodRef(u2(), u2());
        case 12 -> constants[i] = new NameAndType(u2(), u2());
        case 5, 6 -> constants[i++] = in.readLong(); // A long or a double takes two entries.
        case 8, 19, 20 -> in.skipNBytes(2);
        case 15 -> constants[i] = new Handle(in.readUnsignedByte(), u2());
        case 18 -> constants[i] = new CallSite(u2(), u2());
        case 3, 4, 9, 17 -> in.skipNBytes(4);
        default -> throw new IOException("Unknown constant pool tag " + tag);
      }
    }
  }

  private void readMembers(String owner) throws IOException {
    for (int members = u2(); members > 0; members--) {
      in.skipNBytes(2); // access flags
      var member = new Method(owner, text(u2()), text(u2()));
      for (int attributes = u2(); attributes > 0; attributes--) {
        boolean isCode = text(u2()).equals("Code");
        int length = in.readInt();
        if (isCode) {
          bodies.add(readBody(member));
        } else {
          in.skipNBytes(length);
        }
      }
    }
  }

  private Body readBody(Method method) throws IOException {
    in.skipNBytes(4); // sizes of the stack and the local variables
    var body = new Body(method, in.readNBytes(in.readInt()), new TreeMap<>());
    in.skipNBytes(8L * u2()); // exception handlers
    for (int attributes = u2(); attributes > 0; attributes--) {
      boolean hasLines = text(u2()).equals("LineNumberTable");
      int length = in.readInt();
      if (hasLines) {
        for (int lines = u2(); lines > 0; lines--) {
          body.lines().put(u2(), u2());
        }
      } else {
        in.skipNBytes(length);
      }
    }
    return body;
  }

  private void readBootstrapMethods() throws IOException {
    for (int attributes = u2(); attributes > 0; attributes--) {
      boolean isWanted = text(u2()).equals("BootstrapMethods");
      int length = in.readInt();
      if (!isWanted) {
        in.skipNBytes(length);
        continue;
      }
      for (int methods = u2(); methods > 0; methods--) {
        in.skipNBytes(2); // the factory
        var arguments = new ArrayList<Object>();
        for (int left = u2(); left > 0; left--) {
          arguments.add(constants[u2()]);
        }
        bootstrapArguments.add(arguments);
      }
    }
  }

  private int u2() throws IOException {
    return in.readUnsignedShort();
  }

  private String text(int index) {
    return (String) constants[index];
  }

  private String className(int index) {
    return text((Integer) constants[index]);
  }
}
