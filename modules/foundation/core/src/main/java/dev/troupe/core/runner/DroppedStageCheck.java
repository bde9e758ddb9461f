package dev.troupe.core.runner;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.runner.ClassFile.Invocation;
import dev.troupe.core.runner.ClassFile.Method;
import dev.troupe.core.settings.Keys;
import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Finds a call whose stage a blocking function drops, when that function is registered. Pekko's
 * function types are serializable, so a lambda reveals the method that implements it. Only the
 * bytecode of that method and of its own lambdas is read, not of the methods that they call.
 */
@API(status = API.Status.INTERNAL)
public final class DroppedStageCheck {
  private static final String SETTING = "troupe.calls.dropped-stages";
  private static final String ADVICE =
      "Await it, as with get() or toCompletableFuture().get(); within a chain, use thenCompose or exceptionallyCompose. To let it run in the background, assign a plain Future to a variable; for a CompletionStage, handle its failure with whenComplete";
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

  private final Serializable function;
  private final ClassLoader loader;

  private DroppedStageCheck(Serializable function) {
    this.function = function;
    this.loader = function.getClass().getClassLoader();
  }

  /**
   * Logs a warning if the function drops a stage.
   *
   * @param subject such as "the queue 'mail'"
   * @throws IllegalArgumentException instead, if the settings say so
   */
  public static void check(ActorSystem<?> system, String subject, Serializable function) {
    String reaction = new Keys(system.settings().config()).choice(SETTING, "warn", "reject");
    Optional<String> dropped = droppedBy(function);
    if (dropped.isEmpty()) {
      return;
    }

    String problem =
        "The function of %s drops the stage that %s returns, and so does not see its failure"
            .formatted(subject, dropped.get());
    if (reaction.equals("reject")) {
      throw new IllegalArgumentException(
          "%s. %s. To only log this, set %s = warn".formatted(problem, ADVICE, SETTING));
    }
    Monitoring.get(system).emit("stage-dropped", "problem", problem, "advice", ADVICE);
  }

  /**
   * Names a method whose stage is dropped. Code that cannot be read, such as a mock's, has none.
   */
  static Optional<String> droppedBy(Serializable function) {
    Optional<Method> found =
        Callbacks.call(new DroppedStageCheck(function)::find, unreadable -> Optional.empty());
    return found.map(it -> it.owner().replace('/', '.') + "." + it.name());
  }

  private Optional<Method> find() throws IOException, ReflectiveOperationException {
    Class<?> type = function.getClass();
    if (!type.isSynthetic()) {
      return findIn(type.getName().replace('.', '/'), it -> it.name().equals("apply"));
    }

    var writeReplace = type.getDeclaredMethod("writeReplace");
    writeReplace.setAccessible(true);
    var lambda = (SerializedLambda) writeReplace.invoke(function);
    var target =
        new Method(
            lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature());
    return isStage(target.returned())
        ? Optional.of(target)
        : findIn(target.owner(), target::equals);
  }

  private Optional<Method> findIn(String owner, Predicate<Method> methods) throws IOException {
    try (var file = loader.getResourceAsStream(owner + ".class")) {
      return file == null
          ? Optional.empty()
          : findIn(new ClassFile(file.readAllBytes()), methods, false);
    }
  }

  private Optional<Method> findIn(ClassFile file, Predicate<Method> methods, boolean isNested) {
    List<Invocation> calls = file.invocationsIn(methods);
    // The variables of a nested lambda may be awaited outside it.
    boolean observesAny =
        isNested || calls.stream().map(Invocation::method).anyMatch(this::observes);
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
        nested.isVoid() || nested.passedTo().filter(DroppedStageCheck::wraps).isPresent();
    if (dropsResult && startsChain(target)) {
      return file.invocationsIn(target::equals).reversed().stream()
          .map(Invocation::method)
          .filter(this::startsChain)
          .findFirst()
          .or(() -> Optional.of(target));
    }
    return target.name().startsWith("lambda$")
        ? findIn(file, target::equals, true)
        : Optional.empty();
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
        && method.parameters().stream().anyMatch(it -> is(it, DroppedStageCheck::isCallback));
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

  private boolean isStage(String type) {
    return is(type, DroppedStageCheck::isStage);
  }

  private static boolean isStage(@Nullable Class<?> type) {
    return type != null
        && (STAGES.contains(type.getName())
            || isStage(type.getSuperclass())
            || Stream.of(type.getInterfaces()).anyMatch(DroppedStageCheck::isStage));
  }
}
