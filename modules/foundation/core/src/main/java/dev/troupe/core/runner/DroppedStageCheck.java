package dev.troupe.core.runner;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.runner.ClassFile.Method;
import dev.troupe.core.settings.Keys;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Reports a function that drops a stage of any library, when that function is registered. */
@API(status = API.Status.INTERNAL)
public final class DroppedStageCheck {
  private static final String SETTING = "troupe.calls.dropped-stages";
  private static final String ADVICE =
      "Await it, as with get() or toCompletableFuture().get(); within a chain, use thenCompose or exceptionallyCompose. To let it run in the background, assign a plain Future to a variable; for a CompletionStage, handle its failure with whenComplete";

  private final Optional<String> dropped;

  private DroppedStageCheck(Optional<String> dropped) {
    this.dropped = dropped;
  }

  /** Inspects a function. Call it from the method to which the application has passed it. */
  public static DroppedStageCheck of(Object function) {
    return new DroppedStageCheck(droppedBy(function));
  }

  /**
   * Logs a warning if the function drops a stage.
   *
   * @param subject such as "the queue 'mail'"
   * @throws IllegalArgumentException instead, if the settings say so
   */
  public void report(ActorSystem<?> system, String subject) {
    boolean rejects = rejects(system);
    if (dropped.isEmpty()) {
      return;
    }

    String problem =
        "The function of %s drops the stage that %s returns, and so does not see its failure"
            .formatted(subject, dropped.get());
    if (rejects) {
      throw new IllegalArgumentException(
          "%s. %s. To only log this, set %s = warn".formatted(problem, ADVICE, SETTING));
    }
    Monitoring.get(system).emit("stage-dropped", "problem", problem, "advice", ADVICE);
  }

  /**
   * Names a method whose stage is dropped. Code that cannot be read, such as a mock's, has none.
   */
  static Optional<String> droppedBy(Object function) {
    Optional<Method> found = Callbacks.call(() -> find(function), unreadable -> Optional.empty());
    return found.map(it -> it.owner().replace('/', '.') + "." + it.name());
  }

  private static Optional<Method> find(Object function) throws ReflectiveOperationException {
    Class<?> type = function.getClass();
    var scanner = new StageScanner(type);
    if (!type.isSynthetic()) {
      return scanner.find(
          type.getName().replace('.', '/'), it -> it.name().matches("apply|perform"));
    }
    if (!(function instanceof Serializable)) {
      return passedByCaller(type, scanner).flatMap(it -> scanner.find(it.owner(), it::equals));
    }

    Method target = targetOfSerializable(function);
    return scanner.isStage(target.returned())
        ? Optional.of(target)
        : scanner.find(target.owner(), target::equals);
  }

  /** Blocking functions have Pekko's types, which are serializable and so reveal their method. */
  private static Method targetOfSerializable(Object function) throws ReflectiveOperationException {
    var writeReplace = function.getClass().getDeclaredMethod("writeReplace");
    writeReplace.setAccessible(true);
    var lambda = (SerializedLambda) writeReplace.invoke(function);
    return new Method(
        lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature());
  }

  /** Any other lambda is found in the call that its class is making now. */
  private static Optional<Method> passedByCaller(Class<?> lambda, StageScanner scanner) {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(
            stack ->
                stack
                    .filter(it -> lambda.getName().startsWith(it.getClassName() + "$$"))
                    .findFirst())
        .flatMap(
            frame ->
                scanner
                    .file(Method.of(frame).owner())
                    .flatMap(it -> it.lastArgument(frame, lambda.getInterfaces()[0])))
        .map(ClassFile.Lambda::target);
  }

  static boolean rejects(ActorSystem<?> system) {
    return new Keys(system.settings().config()).choice(SETTING, "warn", "reject").equals("reject");
  }
}
