package dev.troupe.demos;

import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Delays a role until its settings have been compared with its data. */
public final class StartupCheck {
  private StartupCheck() {}

  /**
   * Creates the parent of the check and of the role's actors. It fails if a watched child stops.
   *
   * @param check creates the actor that runs its argument once the check has passed
   */
  public static Behavior<Done> before(
      Consumer<ActorContext<?>> start, Function<Runnable, Behavior<?>> check) {
    return Behaviors.setup(
        context -> {
          var self = context.getSelf();
          context.watch(context.spawn(check.apply(() -> self.tell(Done.done())), "check"));
          return Behaviors.receive(Done.class)
              .onAnyMessage(
                  passed -> {
                    start.accept(context);
                    return Behaviors.same();
                  })
              .onSignal(
                  ChildFailed.class,
                  child -> {
                    throw new IllegalStateException(child.getRef() + " failed", child.cause());
                  })
              .build();
        });
  }
}
