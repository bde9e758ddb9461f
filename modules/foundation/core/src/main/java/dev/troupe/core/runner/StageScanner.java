package dev.troupe.core.runner;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.runner.ClassFile.Invocation;
import dev.troupe.core.runner.ClassFile.Method;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the bytecode of a method, its lambdas and its helpers for a stage that it drops. */
final class StageScanner {
  private static final int MAX_HELPER_DEPTH = 4;
  private static final List<String> STAGES =
      List.of(
          "java.util.concurrent.CompletionStage",
          "java.util.concurrent.Future",
          "scala.concurrent.Future",
          "org.reactivestreams.Publisher");

  /** The methods of a stage that show its failure to the code. */
  private static final Pattern OBSERVERS =
      Pattern.compile("get|join|onComplete|(whenComplete|handle|exceptionally|recover).*");

  /** Unlike {@code thenCompose}, these do not await a stage that their function returns. */
  private static final Pattern WRAPPERS =
      Pattern.compile("(thenApply|thenCombine|handle|supply)(Async)?|submit");

  private static final List<String> FACTORIES = List.of("runAsync", "supplyAsync");

  private final Class<?> origin;
  private final ClassLoader loader;
  private final Map<String, Optional<ClassFile>> files = new LinkedHashMap<>();
  private final Set<Method> called = new LinkedHashSet<>();

  /** Helpers are searched only if they are in the same jar or folder as this class. */
  StageScanner(Class<?> origin) {
    this.origin = origin;
    this.loader = origin.getClassLoader();
  }

  /** Returns a call whose stage these methods or their helpers drop. */
  Optional<Method> find(String owner, Predicate<Method> methods) {
    Optional<Method> found = file(owner).flatMap(it -> findIn(it, methods, false));
    int searched = 0;
    for (int depth = 0; found.isEmpty() && depth < MAX_HELPER_DEPTH; depth++) {
      List<Method> helpers = called.stream().skip(searched).filter(this::isHelper).toList();
      searched = called.size();
      found = helpers.stream().flatMap(it -> findIn(it).stream()).findFirst();
    }
    return found;
  }

  /**
   * Returns whether a frame discards the result of its current call. A map keeps what it computes.
   */
  boolean discardsResult(StackFrame frame, Method callee) {
    return file(Method.of(frame).owner()).stream()
        .flatMap(it -> it.invocationsAt(frame))
        .anyMatch(
            it ->
                (it.dropsResult() || it.storesUnread())
                    && it.method().name().equals(callee.name())
                    && !callee.owner().endsWith("Map"));
  }

  Optional<ClassFile> file(String name) {
    return files.computeIfAbsent(
        name, it -> Callbacks.call(() -> read(it), unreadable -> Optional.empty()));
  }

  private Optional<ClassFile> read(String name) throws IOException {
    try (var file = loader.getResourceAsStream(name + ".class")) {
      return file == null ? Optional.empty() : Optional.of(new ClassFile(file.readAllBytes()));
    }
  }

  /** One jar may also hold the libraries, so a helper must share the start of its package too. */
  private boolean isHelper(Method method) {
    return is(
        method.owner(),
        it ->
            it.getProtectionDomain().equals(origin.getProtectionDomain())
                && organization(it).equals(organization(origin)));
  }

  private static List<String> organization(Class<?> type) {
    List<String> parts = List.of(type.getPackageName().split("\\.", -1));
    boolean isDomain = parts.size() > 1 && parts.getFirst().matches("com|org|net|dev|..");
    return parts.subList(0, isDomain ? 2 : 1);
  }

  private Optional<Method> findIn(Method method) {
    file(method.owner()).flatMap(it -> it.inherited(method)).ifPresent(called::add);
    return file(method.owner()).flatMap(it -> findIn(it, method::equals, false));
  }

  private Optional<Method> findIn(ClassFile file, Predicate<Method> methods, boolean isNested) {
    List<Invocation> calls = file.invocationsIn(methods);
    calls.forEach(it -> called.add(it.method()));
    // The variables of a nested lambda may be awaited outside it, and so may a returned one.
    boolean observesAny =
        isNested
            || file.methods().filter(methods).anyMatch(it -> isStage(it.returned()))
            || calls.stream().map(Invocation::method).anyMatch(this::observes);
    return firstDropped(calls, observesAny)
        .or(
            () ->
                file.lambdasIn(methods).stream()
                    .flatMap(it -> findIn(file, it).stream())
                    .findFirst());
  }

  private Optional<Method> findIn(ClassFile file, ClassFile.Lambda nested) {
    Method target = nested.target();
    boolean dropsResult =
        nested.isVoid() || nested.passedTo().filter(StageScanner::wraps).isPresent();
    if (dropsResult && startsChain(target)) {
      return file.invocationsIn(target::equals).reversed().stream()
          .map(Invocation::method)
          .filter(this::startsChain)
          .findFirst()
          .or(() -> Optional.of(target));
    }
    if (target.name().startsWith("lambda$")) {
      return findIn(file, target::equals, true);
    }
    called.add(target);
    return Optional.empty();
  }

  /**
   * A chain of calls that starts a stage must observe it. A chain that starts from a variable may
   * leave that to another statement, as in {@code f.thenRun(log); f.get()}.
   */
  private Optional<Method> firstDropped(List<Invocation> calls, boolean observesAny) {
    boolean isInNewChain = false;
    for (Invocation call : calls) {
      Method method = call.method();
      isInNewChain = startsChain(method) || (isInNewChain && !endsChain(method));
      if (isStage(method.returned())) {
        if (call.dropsResult() && (isInNewChain || !observesAny) && !reportsToCallback(method)) {
          return Optional.of(method);
        }
        isInNewChain &= !call.dropsResult() && !call.storesResult();
      }
    }
    return Optional.empty();
  }

  private static boolean wraps(Method method) {
    return method.owner().startsWith("java/util/concurrent/")
        && WRAPPERS.matcher(method.name()).matches();
  }

  private boolean observes(Method method) {
    return OBSERVERS.matcher(method.name()).matches() && isStage(method.owner());
  }

  private boolean startsChain(Method method) {
    return isStage(method.returned())
        && (!isStage(method.owner()) || FACTORIES.contains(method.name()));
  }

  /** The stage is observed, or is passed to other code, such as a helper or a collection. */
  private boolean endsChain(Method method) {
    return isStage(method.owner())
        ? observes(method) || !isStage(method.returned())
        : method.owner().matches("java/util/.*(List|Set|Map|Queue|Deque|Collection)")
            || method.parameters().stream().anyMatch(this::isStage);
  }

  /** A plain future has no listeners, so clients such as Kafka's take a callback instead. */
  private boolean reportsToCallback(Method method) {
    return is(method.returned(), Future.class::isAssignableFrom)
        && !is(method.returned(), CompletionStage.class::isAssignableFrom)
        && method.parameters().stream().anyMatch(it -> is(it, StageScanner::isCallback));
  }

  private static boolean isCallback(Class<?> type) {
    var methods =
        Stream.of(type.getMethods()).filter(it -> Modifier.isAbstract(it.getModifiers())).toList();
    return !methods.isEmpty()
        && methods.stream()
            .allMatch(it -> it.getReturnType() == void.class && it.getParameterCount() > 0);
  }

  private boolean is(String type, Predicate<Class<?>> condition) {
    return !type.isEmpty()
        && Callbacks.call(
            () -> condition.test(Class.forName(type.replace('/', '.'), false, loader)),
            missing -> false);
  }

  boolean isStage(String type) {
    return is(type, StageScanner::isStage);
  }

  private static boolean isStage(@Nullable Class<?> type) {
    return type != null
        && (STAGES.contains(type.getName())
            || isStage(type.getSuperclass())
            || Stream.of(type.getInterfaces()).anyMatch(StageScanner::isStage));
  }
}
