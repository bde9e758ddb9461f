package dev.troupe.core.codec;

import static dev.troupe.core.codec.ElementFinder.ABSENT;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.MapDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringCollectionDeserializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import dev.troupe.core.codec.CachedContainer.Predecessors;
import java.io.IOException;
import java.io.Reader;
import java.io.Serial;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Feeds JSON to Jackson, and withholds the elements of large maps and collections. Jackson creates
 * each of these empty. It is then filled with the cached elements whose JSON is unchanged, and with
 * the others, each parsed as a container with only that element.
 */
final class CachingReader extends Reader {
  /** A container with fewer characters of JSON is parsed as a whole. */
  static final int MIN_CACHED_LENGTH = 1_024;

  private final ObjectMapper mapper;
  private final Predecessors predecessors;
  private final String json;
  private final List<CachedContainer> containers = new ArrayList<>();
  private int position;

  /** The number of characters that Jackson has received. */
  private int fed;

  /**
   * @param mapper one that has the {@link Modifier}
   */
  CachingReader(ObjectMapper mapper, Predecessors predecessors, String json) {
    this.mapper = mapper;
    this.predecessors = predecessors;
    this.json = json;
  }

  /** Returns the large containers that were read, apart from those within them. */
  List<CachedContainer> containers() {
    return List.copyOf(containers);
  }

  /** Stops after each opening bracket, so that Jackson has no elements in its buffer. */
  @Override
  public int read(char[] buffer, int offset, int length) {
    if (position == json.length()) {
      return -1;
    }
    int count = 0;
    char last = 0;
    while (count < length && position < json.length() && last != '{' && last != '[') {
      last = json.charAt(position++);
      buffer[offset + count++] = last;
    }
    fed += count;
    return count;
  }

  @Override
  public void close() {}

  private boolean isAtLargeContainer(JsonParser parser) {
    int limit = position + MIN_CACHED_LENGTH;
    return parser.currentTokenLocation().getCharOffset() == fed - 1
        && limit < json.length()
        && JsonScanner.endOfElement(json, position - 1, limit, Integer.MAX_VALUE) == limit;
  }

  /** Returns the elements of the container that the parser is at, or none if Jackson reads them. */
  @SuppressWarnings("ReferenceEquality") // deserializers have no equals
  private List<CachedElement> withhold(
      JsonParser parser, JsonDeserializer<?> standard, DeserializationContext context)
      throws IOException {
    var place = parser.getParsingContext().getParent();
    var empty = CachedContainer.empty(CachedContainer.pathOf(place), standard);
    var earlier = predecessors.take(place).filter(it -> it.parsedBy == standard);
    if (earlier.isPresent() && earlier.get().elements.isEmpty()) {
      containers.add(empty);
      return List.of();
    }
    // The parser of a single element cannot see how deep that is in the whole value.
    int maxDepth =
        parser.streamReadConstraints().getMaxNestingDepth()
            - parser.getParsingContext().getNestingDepth();
    var read = readElements(earlier.orElse(empty), maxDepth, context);
    // If most elements must be converted every time, Jackson is faster with all at once.
    containers.add(earlier.isPresent() || isMostlyReusable(read.elements) ? read : empty);
    return read.elements;
  }

  private static boolean isMostlyReusable(List<CachedElement> elements) {
    return 2 * elements.stream().filter(CachedElement::isReusable).count() >= elements.size();
  }

  /** Advances from the first element of a container to its closing bracket. */
  private CachedContainer readElements(
      CachedContainer earlier, int maxDepth, DeserializationContext context) throws IOException {
    var finder = new ElementFinder(earlier);
    var elements = new ArrayList<CachedElement>(earlier.elements.size() + 1);
    var changed = new BitSet();
    var starts = IntStream.builder().add(position);
    do {
      int index = finder.nextAt(json, position);
      int end;
      if (index == ABSENT) {
        end = JsonScanner.endOfElement(json, position, json.length(), maxDepth);
        index = finder.withJson(json.substring(position, end));
      } else {
        end = position + earlier.length(index);
      }
      if (index != ABSENT && earlier.elements.get(index).isUnmodified()) {
        finder.take(index);
        elements.add(earlier.elements.get(index));
      } else {
        changed.set(elements.size());
        elements.add(null);
      }
      position = end + 1;
      starts.add(position);
    } while (json.charAt(position - 1) == ',');
    position--;

    var read =
        new CachedContainer(
            earlier.path, earlier.parsedBy, elements, json, starts.build().toArray());
    var nested = finder.remainingContainers();
    for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
      elements.set(i, parse(read.json(i), read.parsedBy, context, nested));
    }
    return read;
  }

  private CachedElement parse(
      String text,
      JsonDeserializer<?> standard,
      DeserializationContext context,
      Predecessors nested)
      throws IOException {
    String singleton = standard instanceof MapDeserializer ? "{" + text + "}" : "[" + text + "]";
    var in = new CachingReader(mapper, nested, singleton);
    try (var parser = mapper.createParser(in)) {
      parser.nextToken();
      return switch (standard.deserialize(parser, context)) {
        case Map<?, ?> map when map.size() == 1 -> {
          var entry = map.entrySet().iterator().next();
          yield new CachedElement(entry.getKey(), entry.getValue(), in.containers());
        }
        case Collection<?> one when one.size() == 1 ->
            new CachedElement(one.iterator().next(), null, in.containers());
        default -> throw new IllegalArgumentException("the mapper has skipped an element");
      };
    }
  }

  /** Makes Jackson's own deserializers of maps and collections use the cache. */
  static final class Modifier extends BeanDeserializerModifier {
    @Serial private static final long serialVersionUID = 1;

    private static final List<Class<?>> STANDARD =
        List.of(
            MapDeserializer.class,
            CollectionDeserializer.class,
            StringCollectionDeserializer.class);

    @Override
    public JsonDeserializer<?> modifyMapDeserializer(
        DeserializationConfig config,
        MapType type,
        BeanDescription bean,
        JsonDeserializer<?> standard) {
      return caching(type, standard);
    }

    @Override
    public JsonDeserializer<?> modifyCollectionDeserializer(
        DeserializationConfig config,
        CollectionType type,
        BeanDescription bean,
        JsonDeserializer<?> standard) {
      return caching(type, standard);
    }

    private static JsonDeserializer<?> caching(JavaType type, JsonDeserializer<?> standard) {
      return STANDARD.contains(standard.getClass())
              && MutationCheck.isPlainContainer(type.getRawClass())
          ? new Deserializer(standard)
          : standard;
    }
  }

  private static final class Deserializer extends DelegatingDeserializer {
    @Serial private static final long serialVersionUID = 1;

    Deserializer(JsonDeserializer<?> standard) {
      super(standard);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new Deserializer(standard);
    }

    @Override
    @SuppressWarnings("unchecked") // the same deserializer has made the container and its elements
    public Object deserialize(JsonParser from, DeserializationContext context) throws IOException {
      boolean isMap = _delegatee instanceof MapDeserializer;
      if (!(from.getInputSource() instanceof CachingReader in
          && from.hasToken(isMap ? JsonToken.START_OBJECT : JsonToken.START_ARRAY)
          && in.isAtLargeContainer(from))) {
        return super.deserialize(from, context);
      }
      var elements = in.withhold(from, _delegatee, context);
      Object container = super.deserialize(from, context);
      if (elements.isEmpty()) {
        return container;
      } else if (isMap) {
        return filled((Map<Object, Object>) container, elements);
      }
      elements.forEach(it -> ((Collection<Object>) container).add(it.key));
      return container;
    }

    private static Map<Object, Object> filled(
        Map<Object, Object> empty, List<CachedElement> entries) {
      if (empty instanceof TreeMap<?, ?> tree
          && tree.comparator() == null
          && SortedEntries.isAscending(entries)) {
        empty.putAll(new SortedEntries(entries));
        return empty;
      }
      Map<Object, Object> map =
          empty.getClass() == LinkedHashMap.class
              ? LinkedHashMap.newLinkedHashMap(entries.size())
              : empty;
      entries.forEach(it -> map.put(it.key, it.value));
      return map;
    }
  }
}
