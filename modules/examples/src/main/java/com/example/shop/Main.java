package com.example.shop;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.Http;
import org.h2.jdbcx.JdbcConnectionPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one node. Give each its own address with {@code -Dtroupe.node-name=127.0.0.2}. */
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    var log = LoggerFactory.getLogger(Main.class);
    start(ActorSystem.create(Behaviors.empty(), "shop"), log);
  }

  static void start(ActorSystem<?> system, Logger log) {
    Mailer mailer =
        (id, text) -> {
          if (Files.exists(Path.of("mail-outage"))) { // for trying the live page
            throw new RejectedException("the mail account is suspended");
          }
          log.info("Mail: {}", text);
        };
    var database = JdbcConnectionPool.create("jdbc:h2:mem:sales;DB_CLOSE_DELAY=-1", "", "");
    var shop = new Shop(system, database, mailer);
    String provider = system.settings().config().getString("shop.provider-url");
    Cards cards =
        provider.isEmpty()
            ? new LoggedCards(log)
            : new HttpCards(HttpClient.newHttpClient(), URI.create(provider));
    var wholesale = new Wholesale(system, cards, mailer);

    var transactions = Transactions.get(system);
    var baskets = transactions.sagas(Baskets.flow(1, cards, mailer));
    var subscriptions = transactions.sagas(Subscriptions.flow(1, cards, mailer));
    var routes = new Routes(shop, new Returns(system, mailer), wholesale, baskets, subscriptions);

    String host = system.address().getHost().orElseThrow();
    int port = system.settings().config().getInt("shop.http-port");
    Http.get(system)
        .newServerAt(host, port)
        .bind(routes.all())
        .whenComplete(
            (bound, failure) -> {
              if (failure == null) {
                log.info("Serving http://{}:{}", host, port);
              } else {
                log.error("Cannot serve: {}. Set another shop.http-port", failure.getMessage());
                system.terminate();
              }
            });
  }
}
