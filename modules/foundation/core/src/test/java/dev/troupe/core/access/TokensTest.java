package dev.troupe.core.access;

import static dev.troupe.core.access.AccessRole.ADMIN;
import static dev.troupe.core.access.AccessRole.NONE;
import static dev.troupe.core.access.AccessRole.READ;
import static dev.troupe.core.access.AccessRole.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {

  private static final String READER = "reader-0123456789";
  private static final String WRITER = "writer-0123456789";
  private static final String OPERATOR = "operator/0123+456==";

  @TempDir Path folder;

  /** Takes the content of each file, or null for no file. */
  private Tokens tokens(String read, String write, String admin) throws IOException {
    var files =
        Map.of(
            "http.read-token-file", file("read", read),
            "http.write-token-file", file("write", write),
            "http.admin-token-file", file("admin", admin));
    return Tokens.from(ConfigFactory.parseMap(files), "http", READ, WRITE, ADMIN);
  }

  private String file(String name, String content) throws IOException {
    return content == null ? "" : Files.writeString(folder.resolve(name), content).toString();
  }

  /** Returns the status for the roles none, read, write and admin. */
  private static List<Integer> statuses(Tokens tokens, String header) {
    return Stream.of(NONE, READ, WRITE, ADMIN)
        .map(role -> tokens.check(Optional.ofNullable(header), role))
        .map(denial -> denial.map(Tokens.Denial::status).orElse(200))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void byteOrderMarkIsIgnored(String charset) throws IOException {
    Path file =
        Files.write(folder.resolve("marked"), ("\uFEFF" + READER + "\r\n").getBytes(charset));
    assertThat(Tokens.read("file", file)).containsExactly(READER);
  }

  @Test
  void challengeHasARealm() throws IOException {
    assertThat(
            tokens(READER, null, null).check(Optional.empty(), READ).map(Tokens.Denial::challenge))
        .contains("Bearer realm=\"troupe\"");
  }

  @Test
  void eachRoleIncludesTheLowerOnes() throws IOException {
    var tokens = tokens(READER, WRITER, OPERATOR);
    assertThat(statuses(tokens, null)).containsExactly(200, 401, 401, 401);
    assertThat(statuses(tokens, "Bearer " + READER)).containsExactly(200, 200, 403, 403);
    assertThat(statuses(tokens, "bearer  " + WRITER)).containsExactly(200, 200, 200, 403);
    assertThat(statuses(tokens, "Bearer " + OPERATOR)).containsExactly(200, 200, 200, 200);
  }

  @Test
  void withoutFilesEveryRequestIsPermitted() throws IOException {
    assertThat(statuses(tokens(null, null, null), null)).containsOnly(200);
    assertThat(statuses(tokens(null, null, null), "Bearer " + READER)).containsOnly(200);
  }

  @Test
  void oneFileProtectsAllRoles() throws IOException {
    assertThat(statuses(tokens(null, null, OPERATOR), null)).containsExactly(200, 401, 401, 401);
    assertThat(statuses(tokens(READER, null, null), "Bearer " + READER))
        .containsExactly(200, 200, 403, 403);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Bearer",
        "Bearer ",
        READER,
        "Basic " + READER,
        "Bearer " + READER + "0",
        "Bearer reader-012345678"
      })
  void incorrectHeaderIsDeniedWithoutBeingQuoted(String header) throws IOException {
    var denial = tokens(READER, null, null).check(Optional.of(header), READ).orElseThrow();
    assertThat(denial.status()).isEqualTo(401);
    assertThat(denial.toString()).doesNotContain("0123");
  }

  @Test
  void fileMayHaveSeveralTokensAndComments() throws IOException {
    var tokens = tokens(WRITER, "# old\r\n" + READER + "\r\n\r\n  " + WRITER + " \n", null);
    assertThat(statuses(tokens, "Bearer " + READER)).containsExactly(200, 200, 200, 403);
    assertThat(statuses(tokens, "Bearer " + WRITER)).containsExactly(200, 200, 200, 403);
  }

  /** An empty secret must not turn authentication off. */
  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "# none yet"})
  void fileWithoutATokenIsRejected(String content) {
    assertThatThrownBy(() -> tokens(null, null, content))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("http.admin-token-file", "has no token");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "secret with blanks in it", "secret-für-den-betrieb"})
  void malformedTokenIsReportedByItsLineOnly(String token) {
    assertThatThrownBy(() -> tokens(READER + "\n" + token, null, null))
        .hasMessageContainingAll("http.read-token-file", "line 2")
        .hasMessageNotContaining("secret");
  }

  @Test
  void missingFileIsRejected() {
    assertThatThrownBy(() -> Tokens.read("--token-file", folder.resolve("absent")))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("--token-file", "absent cannot be read");
  }
}
