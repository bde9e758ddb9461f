package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.List;
import java.util.Optional;

/** The built-in models, by name. */
public final class LinearModels {
  private static final List<Model<?>> ALL =
      List.of(
          new RegisterModel("register", false, NullNode.getInstance()),
          new RegisterModel("cas-register", true, NullNode.getInstance()),
          new RegistersModel(NullNode.getInstance()),
          new MapModel(NullNode.getInstance()),
          new QueueModel(),
          new LogModel(),
          new SetModel(),
          new MutexModel("mutex", false),
          new MutexModel("owned-mutex", true));

  private LinearModels() {}

  /** Returns the named model, if there is one. Registers start as null, and collections empty. */
  public static Optional<Model<?>> named(String name) {
    return ALL.stream().filter(model -> model.name().equals(name)).findFirst();
  }

  /**
   * Returns the named model with an initial value.
   *
   * @param first the initial value of a register, of each key of a map, or of each of several
   *     registers; for several registers it can also be an object with a value per name
   * @return empty if there is no such model, or if the model always starts empty
   */
  public static Optional<Model<?>> named(String name, JsonNode first) {
    return Optional.ofNullable(
        switch (name) {
          case "register" -> new RegisterModel(name, false, first);
          case "cas-register" -> new RegisterModel(name, true, first);
          case "registers" -> new RegistersModel(first);
          case "map" -> new MapModel(first);
          default -> null;
        });
  }

  /** Returns all names, simple models first. */
  public static List<String> names() {
    return ALL.stream().<String>map(Model::name).toList();
  }
}
