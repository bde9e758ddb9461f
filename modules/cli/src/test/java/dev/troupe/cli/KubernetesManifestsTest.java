package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.KnownKeys;
import dev.troupe.core.settings.ProductionSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the manifests into Kubernetes' model, and checks them against the settings they hold. */
class KubernetesManifestsTest {

  private static final Path FOLDER = Path.of("../../conf/profiles/kubernetes");

  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          ConfigMap.class,
          Service.class,
          StatefulSet.class,
          Deployment.class,
          PodDisruptionBudget.class,
          PersistentVolumeClaim.class,
          NetworkPolicy.class);

  /** The model would collect unknown fields instead of rejecting them. */
  private static final ObjectMapper STRICT =
      YAMLMapper.builder()
          .annotationIntrospector(
              new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated member) {
                  return false;
                }
              })
          .build();

  private record Manifests(List<HasMetadata> objects) {

    static Manifests parse(String yaml) throws IOException {
      var objects = new ArrayList<HasMetadata>();
      for (JsonNode tree : STRICT.readerFor(JsonNode.class).<JsonNode>readValues(yaml).readAll()) {
        var kind =
            KINDS.stream()
                .filter(it -> it.getSimpleName().equals(tree.path("kind").asText()))
                .findFirst()
                .orElseThrow();
        assertThat(tree.path("apiVersion").asText()).isEqualTo(HasMetadata.getApiVersion(kind));
        objects.add(STRICT.treeToValue(tree, kind));
      }
      return new Manifests(objects);
    }

    <T> T first(Class<T> kind) {
      return objects.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
    }

    /**
     * Returns the settings of a pod whose application includes troupe-production.conf and nothing
     * else.
     */
    Config settings(PodTemplateSpec template, String podName) {
      var variables = new TreeMap<String, String>();
      for (EnvVar variable : container(template).getEnv()) {
        String value =
            variable.getValueFrom() == null
                ? variable.getValue().replace("$(POD_NAME)", podName)
                : variable
                    .getValueFrom()
                    .getFieldRef()
                    .getFieldPath()
                    .replace("metadata.namespace", "shop")
                    .replace("metadata.name", podName)
                    .replace("status.podIP", "192.0.2.7");
        variables.put(variable.getName(), value);
      }
      String text = first(ConfigMap.class).getData().get("kubernetes.conf");
      return ConfigFactory.load(
          ConfigFactory.parseString(
                  text.replace("\"application.conf\"", "\"troupe-production.conf\""))
              .withFallback(ConfigFactory.parseMap(variables)));
    }
  }

  private static Manifests read(String file) throws IOException {
    return Manifests.parse(Files.readString(FOLDER.resolve(file)));
  }

  private static Container container(PodTemplateSpec template) {
    return template.getSpec().getContainers().getFirst();
  }

  @Test
  void misspelledFieldIsRejected() throws IOException {
    String yaml = Files.readString(FOLDER.resolve("statefulset.yaml"));
    assertThatThrownBy(() -> Manifests.parse(yaml.replace("periodSeconds", "period")))
        .hasMessageContaining("Unrecognized field \"period\"");
  }

  @ParameterizedTest
  @CsvSource({"statefulset.yaml, .shop.svc.cluster.local", "journal-and-entities.yaml, ''"})
  void podsAreTheVotersAndCanFindEachOtherBeforeTheyAreReady(String file, String domain)
      throws IOException {
    var manifests = read(file);
    var set = manifests.first(StatefulSet.class);
    var template = set.getSpec().getTemplate();
    var service = manifests.first(Service.class);
    assertThat(set.getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
    assertThat(set.getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    assertThat(set.getSpec().getServiceName()).isEqualTo(service.getMetadata().getName());
    assertThat(service.getSpec().getClusterIP()).isEqualTo("None");
    assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
    var labels = template.getMetadata().getLabels();
    assertThat(service.getSpec().getSelector()).isEqualTo(labels);
    var budget = manifests.first(PodDisruptionBudget.class).getSpec();
    assertThat(budget.getSelector().getMatchLabels()).isEqualTo(labels);
    assertThat(2 * budget.getMaxUnavailable().getIntVal()).isLessThan(set.getSpec().getReplicas());

    var pods =
        IntStream.range(0, set.getSpec().getReplicas())
            .mapToObj(i -> set.getMetadata().getName() + "-" + i)
            .toList();
    var names = pods.stream().map(pod -> pod + "." + service.getMetadata().getName()).toList();
    Config settings = manifests.settings(template, pods.getLast());
    assertThat(settings.getStringList("troupe.cluster-journal.nodes")).isEqualTo(names);
    assertThat(settings.getString("troupe.cluster-journal.node")).isEqualTo(names.getLast());
    assertThat(settings.getString("pekko.remote.artery.canonical.hostname"))
        .isEqualTo(names.getLast() + domain);
    assertPodMatches(container(template), settings);
    assertThat(container(template).getVolumeMounts())
        .map(VolumeMount::getMountPath)
        .anyMatch(Path.of(settings.getString("troupe.cluster-journal.backup.folder"))::startsWith);
  }

  @Test
  void entityPodsHostShardsButNoReplicas() throws IOException {
    var manifests = read("journal-and-entities.yaml");
    var template = manifests.first(Deployment.class).getSpec().getTemplate();
    Config entities = manifests.settings(template, "entities-5d9c");
    Config journal =
        manifests.settings(manifests.first(StatefulSet.class).getSpec().getTemplate(), "journal-0");
    String role = entities.getString("pekko.cluster.sharding.role");
    assertThat(entities.getStringList("pekko.cluster.roles")).contains(role);
    assertThat(journal.getStringList("pekko.cluster.roles")).doesNotContain(role);
    assertThat(entities.getStringList("troupe.voters"))
        .doesNotContain(new NodeId(entities.getString("troupe.node-name")).name());
    assertPodMatches(container(template), entities);
  }

  private static void assertPodMatches(Container container, Config settings) throws IOException {
    KnownKeys.check(settings);
    var recommended =
        Files.readAllLines(Path.of("../../conf/jvm.options")).stream()
            .filter(line -> line.startsWith("-"))
            .toList();
    assertThat(settings.getString("JAVA_TOOL_OPTIONS").split(" ")).containsAll(recommended);
    assertThat(settings.getString("pekko.remote.artery.transport")).isEqualTo("tls-tcp");
    assertThat(container.getPorts())
        .map(ContainerPort::getContainerPort)
        .startsWith(
            settings.getInt("pekko.remote.artery.canonical.port"),
            settings.getInt("pekko.management.http.port"));
    // The keys are the only thing that this machine lacks.
    assertThatThrownBy(() -> ProductionSettings.check(settings))
        .hasMessageMatching("troupe-production.conf needs:\\s+- troupe.cluster.tls.directory.*");
    assertThat(
            List.of(
                container.getReadinessProbe(),
                container.getLivenessProbe(),
                container.getStartupProbe()))
        .allMatch(it -> it.getHttpGet().getScheme().equals("HTTPS"));
    Config checks = settings.getConfig("pekko.management.health-checks");
    assertThat(container.getReadinessProbe().getHttpGet().getPath())
        .isEqualTo("/" + checks.getString("readiness-path"));
    assertThat(List.of(container.getLivenessProbe(), container.getStartupProbe()))
        .allMatch(it -> it.getHttpGet().getPath().equals("/" + checks.getString("liveness-path")));
    for (String key :
        List.of(
            "troupe.cluster-journal.folder",
            "troupe.journal.folder",
            "troupe.cluster.tls.key-file",
            "troupe.snapshot-store.folder",
            "troupe.management.admin-token-file")) {
      assertThat(container.getVolumeMounts())
          .map(VolumeMount::getMountPath)
          .as(key)
          .anyMatch(Path.of(settings.getString(key))::startsWith);
    }
  }
}
