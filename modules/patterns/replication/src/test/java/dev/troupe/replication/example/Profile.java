package dev.troupe.replication.example;

import dev.troupe.core.Bytes;
import dev.troupe.core.ask.Asks;
import dev.troupe.replication.Replication;
import dev.troupe.replication.session.Session;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** A page of a site: its visitors are served by any node, and their cookies say what they saw. */
final class Profile {

  private Profile() {}

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  static CompletionStage<Store.PutReply> save(ActorSystem<?> system, String cookie, Bytes profile) {
    var store = Replication.get(system).coordinator();
    var session = Session.parse(cookie); // "" starts a new session
    return Asks.get(system).ask(store, to -> session.put("ada", profile, Level.ONE, to), TIMEOUT);
  }

  static CompletionStage<Store.GetReply> load(ActorSystem<?> system, String cookie) {
    var store = Replication.get(system).coordinator();
    var session = Session.parse(cookie);
    return Asks.get(system).ask(store, to -> session.get("ada", Level.ONE, to), TIMEOUT);
  }

  /** Returns the cookie to send with the response, after every read and every write. */
  static String nextCookie(String cookie, Store.Reply reply) {
    return Session.parse(cookie).after(reply).text();
  }
}
