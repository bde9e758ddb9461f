package com.example;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Reads a setting with {@code ConfigFactory.load()}, and expects the script's value. */
class Reloading implements Workload<String> {
  private static final String KEY = "reloading.greeting";

  /** It keeps the loaded settings in a static field. */
  static final class Static extends Reloading {
    @Override
    Config load() {
      return Settings.ALL;
    }
  }

  private static final class Settings {
    static final Config ALL = ConfigFactory.load();
  }

  Config load() {
    return ConfigFactory.load();
  }

  @Override
  public String configResource() {
    return "reloading.conf";
  }

  @Override
  public String start(ActorContext<?> guardian) {
    return load().hasPath(KEY) ? load().getString(KEY) : "missing";
  }

  @Override
  public void define(Plan<String> plan) {
    var greeting = plan.query("greeting", String.class, it -> completedFuture(it));
    plan.clients(client -> client.call(greeting));
    plan.audit(greeting);
    plan.expect(
        "greets",
        run ->
            run.audited(greeting).forEach(it -> run.check(it.result().equals("ahoy"), "%s", it)));
  }
}
