package dev.troupe.management.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.access.AccessRole;
import dev.troupe.node.http.Api;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem.HttpMethod;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Reads the document with Swagger's parser. This module has all endpoints on its class path. */
class OpenApiTest {

  private static final String DOCUMENT = new String(Json.bytes(Api.openApi()), UTF_8);
  private static final SwaggerParseResult PARSED = parse(DOCUMENT);

  private static SwaggerParseResult parse(String document) {
    return new OpenAPIV3Parser().readContents(document, null, new ParseOptions());
  }

  private static Operation operation(String method, String path) {
    return PARSED
        .getOpenAPI()
        .getPaths()
        .get(path)
        .readOperationsMap()
        .get(HttpMethod.valueOf(method));
  }

  private static Operation operation(Endpoint<?> endpoint) {
    return operation(endpoint.method(), endpoint.path().template());
  }

  private static Schema<?> body(Operation operation) {
    return operation.getRequestBody().getContent().get("application/json").getSchema();
  }

  private static Parameter parameter(Operation operation, String name) {
    return operation.getParameters().stream()
        .filter(it -> it.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void documentIsValid() {
    assertThat(PARSED.getMessages()).isEmpty();
    assertThat(Api.declared().stream().map(it -> operation(it).getOperationId()))
        .hasSizeGreaterThan(80)
        .doesNotHaveDuplicates();
  }

  @Test
  void everyEndpointHasItsOwnDescription() {
    assertThat(Api.declared())
        .filteredOn(it -> !String.valueOf(operation(it).getDescription()).contains(it.method()))
        .as("endpoints that routes.txt lacks")
        .isEmpty();
    assertThat(operation("GET", "/hints").getDescription())
        .startsWith("`GET /hints`: the hints")
        .doesNotContain("/hints/NODE");
  }

  @Test
  void parserFindsAnUndeclaredPathParameter() {
    assertThat(parse(DOCUMENT.replace("/decrees/{name}/", "/decrees/{other}/")).getMessages())
        .isNotEmpty();
  }

  @Test
  void bodyThatFollowsItsSchemaIsAccepted() {
    var withBody =
        Api.declared().stream()
            .filter(it -> it.body().filter(Class::isRecord).isPresent())
            .toList();
    assertThat(withBody)
        .isNotEmpty()
        .allSatisfy(
            endpoint -> {
              byte[] json = sample(body(operation(endpoint))).getBytes(UTF_8);
              var type = endpoint.body().orElseThrow().asSubclass(Record.class);
              assertThat(Json.read(json, type)).isNotNull();
            });
  }

  /** Fails for a schema without a type, which would leave a client guessing. */
  private static String sample(Schema<?> schema) {
    return switch (schema.getType()) {
      case "string" -> "\"text\"";
      case "integer" -> "1";
      case "array" -> "[" + sample(schema.getItems()) + "]";
      case "object" ->
          schema.getAdditionalProperties() instanceof Schema<?> value
              ? "{\"name\":" + sample(value) + "}"
              : schema.getProperties() == null ? "{}" : fields(schema);
      default -> throw new AssertionError(schema);
    };
  }

  private static String fields(Schema<?> schema) {
    return schema.getProperties().keySet().stream()
        .map(name -> "\"%s\":%s".formatted(name, sample(schema.getProperties().get(name))))
        .collect(Collectors.joining(",", "{", "}"));
  }

  @Test
  void parametersHaveTheirTypes() {
    var acquire = operation("PUT", "/locks/{name}");
    assertThat(acquire.getOperationId()).isEqualTo("putLocksByName");
    assertThat("500ms").matches(parameter(acquire, "wait").getSchema().getPattern());
    assertThat(parameter(acquire, "permits").getSchema().getType()).isEqualTo("integer");
    assertThat(parameter(acquire, "stay").getSchema().getType()).isEqualTo("boolean");
    assertThat(parameter(acquire, "stay").getRequired()).isFalse();
    assertThat(parameter(acquire, "Idempotency-Key").getIn()).isEqualTo("header");
    assertThat(parameter(operation("DELETE", "/locks/{name}"), "lease").getRequired()).isTrue();
    var add = operation("PUT", "/groups/{name}/members/{node}");
    assertThat((Object) parameter(add, "as").getSchema().getEnum())
        .isEqualTo(List.of("voter", "learner"));
    var read = operation("GET", "/registers/{key}"); // bounded:500ms is not a fixed word
    assertThat((Object) parameter(read, "read").getSchema().getEnum()).isNull();
  }

  @Test
  void optionalAndNullableFieldsAreMarked() {
    assertThat(body(operation("POST", "/invoices")).getRequired())
        .containsExactlyInAnyOrder("customer", "cents");
    var exchange = body(operation("POST", "/registers/{key}/compare-and-set"));
    assertThat(exchange.getProperties().get("expect").getNullable()).isTrue();
    Schema<?> conditions = body(operation("POST", "/keys")).getProperties().get("when");
    assertThat(conditions.getItems().getRequired()).containsExactly("key");
  }

  @Test
  void onlyHealthProbesAndStaticFilesNeedNoToken() {
    assertThat(Api.declared().stream().filter(it -> operation(it).getSecurity() == null))
        .map(Object::toString)
        .containsExactly("GET /health", "GET /ready", "GET /live", "GET /live/FILE");
  }

  /** A new endpoint has the role write by default, so it must be classified here. */
  @Test
  void roleWriteChangesOnlyApplicationData() {
    assertThat(Api.declared().stream().filter(it -> it.role() == AccessRole.WRITE))
        .map(it -> it.path().segments())
        .map(it -> it.getFirst().equals("dead-letters") ? it.get(1) : it.getFirst())
        .containsOnly(
            "store",
            "registers",
            "registers-sessions",
            "carts",
            "decrees",
            "leases",
            "locks",
            "keys",
            "jobs",
            "attempts",
            "limits",
            "invoices",
            "transfers",
            "orders");
  }
}
