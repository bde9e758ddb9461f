package dev.troupe.workload;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.harness.world.FailureText;
import dev.troupe.simulation.UserCode;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apiguardian.api.API;

/**
 * One instance of a workload, with its plan.
 *
 * @param <A> the type of its application
 */
@API(status = API.Status.INTERNAL)
public final class Definition<A> {

  /** The application on one node. */
  public interface Started {
    /** Runs an operation, whose argument is JSON. The stage never fails. */
    CompletionStage<Reply> call(String operation, String argument);
  }

  final Plan<A> plan = new Plan<>();
  private final Workload<A> workload;

  private Definition(Workload<A> workload) {
    this.workload = workload;
    workload.define(plan);
  }

  /**
   * Creates an instance of the class, and has it define its plan.
   *
   * @throws SettingsException if that fails, or the plan is incomplete
   */
  public static Definition<?> of(Class<?> type) {
    if (!Workload.class.isAssignableFrom(type)) {
      throw invalid(type, "does not implement " + Workload.class.getName());
    }
    Definition<?> defined;
    try {
      var constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      defined = new Definition<>((Workload<?>) constructor.newInstance());
    } catch (InvocationTargetException e) {
      throw invalid(type, "threw " + Defects.describe(Objects.requireNonNull(e.getCause())));
    } catch (ReflectiveOperationException e) {
      throw invalid(
          type, "needs a constructor without parameters. If it is nested, make it static");
    } catch (RuntimeException | LinkageError e) {
      throw invalid(type, "threw " + Defects.describe(e));
    }
    if (defined.plan.turns.isEmpty() || defined.plan.expectations.isEmpty()) {
      throw invalid(type, "must call both plan.clients and plan.expect in its method define");
    }
    return defined;
  }

  private static SettingsException invalid(Class<?> type, String problem) {
    return new SettingsException("the workload %s %s".formatted(type.getName(), problem));
  }

  public List<String> expectations() {
    return List.copyOf(plan.expectations.keySet());
  }

  public List<Class<? extends Throwable>> allowedFailures() {
    return List.copyOf(plan.allowedFailures);
  }

  /** Returns whether the plan allows this exception, or one of its causes. */
  public boolean allows(Throwable failure) {
    return FailureText.causes(failure)
        .anyMatch(
            cause ->
                cause instanceof UserCode.InjectedFailure
                    || plan.allowedFailures.stream().anyMatch(it -> it.isInstance(cause)));
  }

  /** Returns the resource with the schema of the shared database, if there is one. */
  public Optional<String> schema() {
    return plan.schema;
  }

  public String configResource() {
    return workload.configResource();
  }

  /**
   * Returns the application's own settings, without the defaults and unresolved.
   *
   * @throws SettingsException if they are missing, or cannot be read
   */
  public Config config() {
    var options =
        ConfigParseOptions.defaults()
            .setAllowMissing(false)
            .setClassLoader(workload.getClass().getClassLoader());
    if (options.getClassLoader().getResource(configResource()) == null) {
      throw invalid(
          workload.getClass(),
          "needs %s on the class path. It may consist of: include required(classpath(\"troupe.conf\"))"
              .formatted(configResource()));
    }
    try {
      return ConfigFactory.parseResources(configResource(), options);
    } catch (ConfigException e) {
      throw new SettingsException(
          "%s cannot be read: %s".formatted(configResource(), e.getMessage()));
    }
  }

  /** Returns whether these resolved settings still have the single voter of {@code troupe.conf}. */
  public static boolean hasDefaultVoter(Config settings) {
    return "troupe.conf".equals(settings.getValue("troupe.voters").origin().resource());
  }

  /** Starts the application in a node's guardian. */
  public Started start(ActorContext<?> guardian) throws Exception {
    A application = workload.start(guardian);
    return (operation, argument) ->
        Callbacks.call(
            () -> run(Objects.requireNonNull(plan.handlers.get(operation)), application, argument),
            thrown -> completedFuture(ofFailed(thrown)));
  }

  private <I> CompletionStage<Reply> run(Plan.Handler<A, I> handler, A application, String json) {
    Operation<I, ?> operation = handler.operation();
    I argument = Payloads.read(Payloads.parse(json), operation.argument);
    return handler
        .function()
        .apply(application, argument)
        .thenApply(
            result -> {
              String value = Payloads.write(result, operation.result);
              var _ = Payloads.read(Payloads.parse(value), operation.result);
              return new Reply(Reply.Kind.SUCCEEDED, value);
            })
        .exceptionally(this::ofFailed);
  }

  private Reply ofFailed(Throwable failure) {
    Reply reply = Reply.of(failure);
    boolean isExcused = reply.kind() == Reply.Kind.DEFECT && allows(failure);
    return isExcused ? new Reply(Reply.Kind.ERROR, reply.value()) : reply;
  }
}
