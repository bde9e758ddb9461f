package dev.troupe.replication.example;

import dev.troupe.replication.session.Session;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import org.apache.pekko.actor.typed.ActorRef;

/** A page of a site: its visitors are served by any node, and their cookies say what they saw. */
final class Profile {

  private Profile() {}

  /** Reads through any node, within the session that this cookie holds. */
  static void load(String cookie, ActorRef<Store.Command> store, ActorRef<Store.GetReply> replyTo) {
    store.tell(Session.parse(cookie).get("profile", Level.ONE, replyTo));
  }

  /** Returns the updated cookie to send with the response. */
  static String cookie(String before, Store.Reply answer) {
    return Session.parse(before).after(answer).text();
  }
}
