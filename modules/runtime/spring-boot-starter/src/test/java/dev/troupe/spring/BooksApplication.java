package dev.troupe.spring;

import dev.troupe.spring.example.Books;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** One node with {@link Books} on H2, and Spring's default rules for transactions. */
@EnableAutoConfiguration
@EnableTransactionManagement
class BooksApplication {
  static ConfigurableApplicationContext start(Path data, String... properties) {
    return new SpringApplicationBuilder(BooksApplication.class)
        .web(WebApplicationType.NONE)
        .properties("pekko.actor.provider=local", "troupe.data-directory=" + data)
        .properties(properties)
        .run();
  }

  @Bean
  DataSource database() {
    return new EmbeddedDatabaseBuilder()
        .setType(EmbeddedDatabaseType.H2)
        .generateUniqueName(true)
        .build();
  }

  @Bean
  PlatformTransactionManager transactionManager(DataSource database) {
    return new JdbcTransactionManager(database);
  }

  @Bean
  Books books(DataSource database) {
    return new Books(new JdbcTemplate(database));
  }
}
