package dev.troupe.races;

import com.typesafe.config.ConfigFactory;
import net.bytebuddy.ByteBuddy;
import org.apache.pekko.actor.ActorSystem;

/** The classic side of a {@link FakeSystem}. It has only the default settings. */
public abstract class FakeClassicSystem extends ActorSystem {
  private static final ClassLoader LOADER = FakeClassicSystem.class.getClassLoader();
  private static final Settings SETTINGS = new Settings(LOADER, ConfigFactory.load(), "fake");

  static final ActorSystem INSTANCE = instantiate();

  private static ActorSystem instantiate() {
    try {
      return new ByteBuddy()
          .subclass(FakeClassicSystem.class)
          .make()
          .load(LOADER)
          .getLoaded()
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Settings settings() {
    return SETTINGS;
  }
}
