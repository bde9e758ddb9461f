package dev.troupe.management.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.management.endpoints.CoordinationBodies.Writes;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTest {

  record ProfileBody(Map<String, String> properties) {}

  record InvoiceRequest(String client, long sequence, String customer, long cents) {}

  private static <T extends Record> T read(String json, Class<T> type) {
    return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
  }

  private static void assertRefused(Class<? extends Record> type, String json, String... words) {
    assertThatThrownBy(() -> read(json, type))
        .isInstanceOf(BadRequest.class)
        .hasMessageContainingAll(words);
  }

  @Test
  void loneSurrogateIsRejectedWithItsField() {
    String invoice = "{'client':'w','sequence':1,'customer':'J\\u%s','cents':1}".replace('\'', '"');
    assertThat(read(invoice.formatted("d83c\\udf83"), InvoiceRequest.class).customer())
        .isEqualTo("J🎃");
    assertRefused(
        InvoiceRequest.class, invoice.formatted("d83c"), "customer: ", "send the whole character");
    String profile = "{\"properties\":{\"zone\":\"\\udf83\"}}";
    assertRefused(ProfileBody.class, profile, "properties/zone: ", "send the whole character");
    assertRefused(
        ProfileBody.class, "{\"properties\":{\"\\udf83\":\"a\"}}", "send the whole character");
  }

  /** The error names the field and its value, and mentions no Java internals. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'client':'w','sequence':9223372036854775808,'customer':'J','cents':1} | sequence: a whole number of at most 64 bits, not 9223372036854775808",
        "{'client':'w','sequence':1,'customer':'J','cents':'12'} | cents: a whole number of at most 64 bits, not '12'",
        "{'client':'w','sequence':1,'customer':'J','cents':12.5} | cents: a whole number of at most 64 bits, not 12.5",
        "{'client':'w','sequence':1,'customer':'J','cents':null} | cents: a whole number of at most 64 bits, not null",
        "{'client':'w','sequence':1,'customer':['J'],'cents':1} | customer: a string, not ['J']",
        "{'client':'w','sequence':1,'customer':'J'} | cents: is missing; send {'client', 'sequence', 'customer', 'cents'}",
        "{'client':'w','sequence':1,'customer':'J','cents':1,'cent':2} | cent: there is no such field; the fields are {'client', 'sequence', 'customer', 'cents'}",
        "{'client':'w','sequence':1,'customer':'J','cents':1,'cents':2} | the body is not valid JSON in UTF-8: Duplicate field 'cents'",
        "{'client':'w','sequence':NaN} | the body is not valid JSON in UTF-8: Non-standard token 'NaN'",
        "{'client':'w',/**/'sequence':1} | the body is not valid JSON in UTF-8: Unexpected character ('/' (code 47)): maybe a (non-standard) comment?",
        "['w'] | the body: an object, not ['w']: {'client', 'sequence', 'customer', 'cents'}",
        "`` | the body: an object, not nothing: {'client', 'sequence', 'customer', 'cents'}"
      })
  void invalidBodyIsRejectedWithTheField(String json, String message) {
    assertThatThrownBy(() -> read(json.replace('\'', '"'), InvoiceRequest.class))
        .isInstanceOf(BadRequest.class)
        .extracting(e -> e.getMessage().replace('"', '\''))
        .isEqualTo(message);
  }

  @Test
  void nullIsRejectedWhereAListIsExpected() {
    String write = "{\"lease\":1,\"when\":%s,\"then\":%s}";
    assertRefused(Writes.class, write.formatted("[]", "null"), "then: a list, not null");
    assertRefused(Writes.class, write.formatted("[null]", "[]"), "when/0: a value, not null");
    assertThat(read(write.formatted("[]", "[]"), Writes.class).then()).isEmpty();
  }

  @Test
  void nullBodyIsRejected() {
    assertRefused(InvoiceRequest.class, "null", "an object, not null");
  }

  @Test
  void malformedUtf8IsRejected() {
    byte[] latin = "{\"client\":\"w\",\"customer\":\"é\"}".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> Json.read(latin, InvoiceRequest.class))
        .isInstanceOf(BadRequest.class)
        .hasMessageContainingAll("the body: ", "'é' in Windows-1252", "Save it as UTF-8");
  }
}
