package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.settings.ApplicationConf;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apiguardian.api.API;

/** Adapts a user's configuration so that everything that would use threads runs on the loop. */
@API(status = API.Status.INTERNAL)
public final class SystemConfig {

  private static final List<String> THREADED =
      List.of("Dispatcher", "PinnedDispatcher", "BalancingDispatcher");

  /** The name of all nodes' ActorSystems when they form a cluster. */
  static final String CLUSTER = "simulation";

  private static final String SEEDS = "pekko.cluster.seed-nodes";
  private static final int MAX_SEEDS = 3;
  private static final String PROVIDER = "pekko.actor.provider";

  private static final String CHECK = "pekko.cluster.configuration-compatibility-check.";

  private static final String KNOWN_CHECKERS = "org\\.apache\\.pekko\\..*|dev\\.troupe\\..*";

  private static final List<String> COMPARED = List.of("pekko.cluster", "troupe.store");

  private static final String BINDINGS = "pekko.actor.serialization-bindings";
  private static final String SERIALIZERS = "pekko.actor.serializers";

  /**
   * Message classes of features that are absent without Pekko Cluster: remoting, remote deployment
   * and clustering.
   */
  private static final List<String> ABSENT =
      List.of(
          "org.apache.pekko.remote.",
          "org.apache.pekko.routing.",
          "org.apache.pekko.dispatch.sysmsg.",
          "org.apache.pekko.actor.LocalScope",
          "org.apache.pekko.cluster.ClusterMessage",
          "org.apache.pekko.cluster.client.",
          "org.apache.pekko.cluster.ddata.Replicator$",
          "org.apache.pekko.cluster.pubsub.",
          "org.apache.pekko.cluster.routing.",
          "org.apache.pekko.cluster.sharding.",
          "org.apache.pekko.cluster.singleton.",
          "org.apache.pekko.cluster.typed.",
          "org.apache.pekko.actor.typed.internal.pubsub.");

  /** Without a reserve, a full disk stops the node. A test can override that. */
  private static final Config FAILING = ConfigFactory.parseString("troupe.journal.reserve = 0");

  /**
   * Whether runs may share what is slow to build: Jackson mappers and the class path's settings.
   */
  static final boolean REUSE = Boolean.getBoolean("troupe.simulation.reuse");

  private static ClassLoader checkedLoader;
  private static Config classPath;
  private static Config newestUsers;
  private static Config newestApplication; // null for that of the class path
  private static Config newest;

  private SystemConfig() {}

  /**
   * Returns the configuration for simulated nodes: the user's settings over those of the class
   * path, adapted to the loop.
   *
   * @param hosts the hosts of all nodes. In a cluster the first ones become seed nodes, unless the
   *     user has named simulated seed nodes or an empty list
   */
  public static Config of(Config users, List<String> hosts) {
    return of(users, Optional.empty(), hosts);
  }

  /**
   * @param application resolved settings with all defaults, in place of those of the class path
   */
  public static synchronized Config of(
      Config users, Optional<Config> application, List<String> hosts) {
    Config given = application.orElse(null);
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    if (given == null && !loader.equals(checkedLoader)) {
      ApplicationConf.check(loader);
      checkedLoader = loader;
    }
    // A sweep repeats the same settings for every seed.
    if (!users.equals(newestUsers) || given != newestApplication) {
      newest = make(users, application.orElseGet(SystemConfig::ofClassPath));
      newestUsers = users;
      newestApplication = given;
    }
    return withAnySeeds(newest, users, hosts);
  }

  private static Config ofClassPath() {
    if (classPath == null || !REUSE) {
      classPath = ConfigFactory.load(); // parses again, because each node's start clears its cache
    }
    return classPath;
  }

  /** Like {@link #of}, with the configuration of a main method instead of the class path's. */
  public static Config ofMain(Config users, Config own, List<String> hosts) {
    return withAnySeeds(
        make(users, own.withFallback(ConfigFactory.defaultReference())), users, hosts);
  }

  private static Config withAnySeeds(Config all, Config users, List<String> hosts) {
    boolean needsSeeds = isCluster(all) && !hasSeeds(all) && !joinsByItself(all, users);
    return needsSeeds ? withSeeds(all, hosts) : all;
  }

  /** The application uses Troupe's formation or Cluster Bootstrap, or the test wants no seeds. */
  private static boolean joinsByItself(Config all, Config users) {
    return all.getStringList(SEEDS).isEmpty()
        && (users.hasPath(SEEDS)
            || all.getBoolean("troupe.cluster.formation")
            || ManagementConfig.usesBootstrap(all));
  }

  private static void noteSeeds(Config all, Config users, Substitutions notes) {
    List<String> seeds = all.getStringList(SEEDS);
    if (ManagementConfig.usesBootstrap(all)) {
      notes.replaced("service discovery by the list of the running nodes");
    }
    if (seeds.isEmpty() && !joinsByItself(all, users)) {
      notes.unset("seed-nodes");
    } else if (!seeds.isEmpty() && !hasSeeds(all)) {
      notes.replaced("the seed nodes %s by the first nodes, at most as many".formatted(seeds));
    }
  }

  private static boolean hasSeeds(Config config) {
    var seeds = config.getStringList(SEEDS);
    return !seeds.isEmpty() && seeds.stream().allMatch(it -> it.contains("://" + CLUSTER + "@"));
  }

  /** Returns the hosts of the seed nodes. */
  public static List<String> seedHosts(Config config) {
    return config.getStringList(SEEDS).stream()
        .map(seed -> AddressFromURIString.parse(seed).host().get())
        .toList();
  }

  /** Returns the configuration with the first of these hosts as its seed nodes. */
  public static Config withSeeds(Config config, List<String> hosts) {
    int configured = config.getStringList(SEEDS).size();
    var seeds =
        hosts.stream()
            .limit(configured > 0 && Substitutions.keepWeaknesses(config) ? configured : MAX_SEEDS)
            .map(host -> Address.apply("pekko", CLUSTER, host, SimulatedProvider.PORT).toString())
            .toList();
    return config.withValue(SEEDS, value(seeds));
  }

  /** Returns whether nodes with this configuration form a Pekko Cluster. */
  public static boolean isCluster(Config config) {
    return config.getString(PROVIDER).equals("cluster");
  }

  private static Config make(Config users, Config application) {
    Config all = users.withFallback(FAILING).withFallback(application).resolve();
    Map<String, Object> overrides = new TreeMap<>();
    dispatchers("", all.root(), overrides);
    logging(all, application, overrides);
    ManagementConfig.addOverrides(all, overrides);
    boolean isInCluster = isCluster(all);
    if (isInCluster && !all.hasPath(SEEDS)) {
      throw new IllegalArgumentException(
          PROVIDER + " = cluster needs pekko-cluster-typed on the class path");
    }
    var notes = new Substitutions();
    var plugins = new PluginConfig(all, overrides, notes);
    if (isInCluster) {
      plugins.replace();
      noteSeeds(all, users, notes);
      notes.addTo(overrides);
      uncompared(all, overrides);
    } else {
      absent(all, overrides);
    }
    Config config =
        ConfigFactory.parseMap(overrides)
            .withFallback(
                ConfigFactory.parseResources(SystemConfig.class, "/troupe-simulation.conf"))
            .withFallback(all)
            .withValue("pekko.library-extensions", ConfigValueFactory.fromIterable(extensions(all)))
            .withValue(PROVIDER, value(isInCluster ? "cluster" : SimulatedProvider.class.getName()))
            .resolve();
    return isInCluster ? plugins.withLocalStores(config) : withoutUnbound(config);
  }

  /**
   * Only the test turns the log on. With the application's own level, every seed would print it.
   */
  private static void logging(Config all, Config application, Map<String, Object> found) {
    for (String key : List.of("pekko.loglevel", "pekko.log-dead-letters")) {
      ConfigValue value = all.getValue(key);
      if (System.getProperty(key) != null) {
        found.put(key, System.getProperty(key));
      } else if (value.origin().url() == null && value != application.getValue(key)) {
        found.put(key, value.unwrapped());
      }
    }
  }

  /**
   * A member compares all settings with those of a joining node, which takes a third of a run's
   * time. Pekko's and Troupe's checkers read only the settings of the cluster and the store, so the
   * rest is excluded. That disables the check of Troupe's version, which has nothing to find among
   * nodes of one JVM.
   */
  private static void uncompared(Config all, Map<String, Object> found) {
    var checkers = all.getObject(CHECK + "checkers").unwrapped().values().stream();
    if (checkers.map(Object::toString).allMatch(it -> it.matches(KNOWN_CHECKERS))) {
      Stream<String> sections =
          all.root().keySet().stream()
              .flatMap(
                  top ->
                      top.equals("pekko") || top.equals("troupe")
                          ? all.getObject(top).keySet().stream().map((top + ".")::concat)
                          : Stream.of(top));
      found.put(
          CHECK + "sensitive-config-paths.simulation",
          sections.filter(it -> !COMPARED.contains(it)).sorted().toList());
    }
  }

  /**
   * Leaves out the materializer, which blocks until an actor has started. It is loaded on first use
   * instead.
   */
  private static List<String> extensions(Config all) {
    return all.getStringList("pekko.library-extensions").stream()
        .filter(name -> !name.startsWith("org.apache.pekko.stream.SystemMaterializer"))
        .toList();
  }

  /**
   * Removes the serialization bindings of absent features. Every node keeps five copies of each
   * binding.
   */
  private static void absent(Config all, Map<String, Object> found) {
    for (String type : all.getConfig(BINDINGS).root().keySet()) {
      if (ABSENT.stream().anyMatch(type::startsWith)) {
        found.put(BINDINGS + "." + ConfigUtil.quoteString(type), "none");
      }
    }
  }

  /** Removes Pekko's unused serializers, since every node instantiates all of them. */
  private static Config withoutUnbound(Config all) {
    var bound = all.getConfig(BINDINGS).root().unwrapped().values();
    Config result = all;
    for (Map.Entry<String, Object> made :
        all.getConfig(SERIALIZERS).root().unwrapped().entrySet()) {
      boolean pekkos = made.getValue().toString().startsWith("org.apache.pekko.");
      if (pekkos && !bound.contains(made.getKey())) {
        result = result.withoutPath(SERIALIZERS + "." + ConfigUtil.quoteString(made.getKey()));
      }
    }
    return result;
  }

  private static ConfigValue value(Object plain) {
    return ConfigValueFactory.fromAnyRef(plain);
  }

  /** Finds the dispatcher sections at any depth. */
  private static void dispatchers(String path, ConfigObject section, Map<String, Object> found) {
    Object type = section.containsKey("type") ? section.get("type").unwrapped() : "";
    if (type instanceof String name && THREADED.contains(name) && section.containsKey("executor")) {
      found.put(path + ".type", LoopDispatcherConfigurator.class.getName());
      found.put(
          path + "." + LoopDispatcherConfigurator.SERIAL,
          name.equals("PinnedDispatcher") || hasOneThread(section.toConfig()));
    }
    sections(path, section, (inner, child) -> dispatchers(inner, child, found));
  }

  static void sections(String path, ConfigObject section, BiConsumer<String, ConfigObject> each) {
    for (Map.Entry<String, ConfigValue> entry : section.entrySet()) {
      if (entry.getValue() instanceof ConfigObject child) {
        String key = ConfigUtil.quoteString(entry.getKey());
        each.accept(path.isEmpty() ? key : path + "." + key, child);
      }
    }
  }

  private static boolean hasOneThread(Config dispatcher) {
    String pool = "thread-pool-executor.fixed-pool-size";
    return dispatcher.getString("executor").equals("thread-pool-executor")
        && dispatcher.hasPath(pool)
        && dispatcher.getString(pool).equals("1");
  }
}
