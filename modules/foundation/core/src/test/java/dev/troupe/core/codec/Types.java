package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sample values as applications have them. Releases have stored them, with the names of these
 * classes, so only add to them.
 */
@SuppressWarnings("all") // questionable classes are the subject
final class Types {
  private Types() {}

  /** A record with one field of the type in question, and a helper method. */
  interface Sample {
    default boolean isHelper() {
      return true;
    }
  }

  enum Color {
    RED,
    GREEN {
      public String toString() {
        return "g";
      }
    }
  }

  enum Code {
    A("a"),
    B("b");
    final String c;

    Code(String c) {
      this.c = c;
    }

    @JsonValue
    String c() {
      return c;
    }
  }

  record Id(String value) {}

  record VId(@JsonValue String value) {
    @JsonCreator
    VId {}
  }

  record LId(@JsonValue long value) {
    @JsonCreator
    LId {}
  }

  record SId(String value) {
    public String toString() {
      return value;
    }
  }

  record UId(UUID value) {
    public String toString() {
      return value.toString();
    }

    public static UId valueOf(String s) {
      return new UId(UUID.fromString(s));
    }
  }

  record Pair2(String a, int b) {}

  record Line(String sku, Integer n, String note, List<String> opts) {
    public boolean isBulk() {
      return n != null && n > 5;
    }

    public String getLabel() {
      return sku + n;
    }
  }

  record Lines(Set<Line> s) {
    Lines {
      s = Set.copyOf(s);
    }
  }

  record Money(BigDecimal amount, Currency cur) {
    Money {
      amount = amount.setScale(2, RoundingMode.HALF_UP);
    }

    public boolean isZero() {
      return amount.signum() == 0;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(Card.class),
    @JsonSubTypes.Type(Cash.class),
    @JsonSubTypes.Type(Iban.class)
  })
  sealed interface Pay {
    default boolean isOnline() {
      return true;
    }
  }

  record Card(String no) implements Pay {}

  record Cash() implements Pay {}

  record Iban(long no, String bic) implements Pay {}

  record Pays(Set<Pay> s) {
    Pays {
      s = Set.copyOf(s);
    }
  }

  sealed interface Bare {}

  record B1(String x) implements Bare {}

  @JsonTypeInfo(
      use = JsonTypeInfo.Id.NAME,
      include = JsonTypeInfo.As.EXISTING_PROPERTY,
      property = "type",
      visible = true)
  @JsonSubTypes(@JsonSubTypes.Type(value = Dog.class, name = "dog"))
  interface Pet {
    String getType();
  }

  record Dog(String name) implements Pet {
    public String getType() {
      return "dog";
    }
  }

  @JsonIgnoreProperties(value = "kind", allowSetters = true)
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", visible = true)
  @JsonSubTypes(@JsonSubTypes.Type(value = GenCat.class, name = "cat"))
  static class GenPet {
    private String kind;

    @JsonProperty("kind")
    public String getKind() {
      return kind;
    }

    public void setKind(String k) {
      kind = k;
    }
  }

  static class GenCat extends GenPet {
    public int lives = 9;
  }

  static class IsBean {
    private boolean isActive = true;
    private String eMail = "a";
    private int xPos = 3;

    public boolean isActive() {
      return isActive;
    }

    public void setActive(boolean b) {
      isActive = b;
    }

    public String getEMail() {
      return eMail;
    }

    public void setEMail(String e) {
      eMail = e;
    }

    public int getXPos() {
      return xPos;
    }

    public void setXPos(int x) {
      xPos = x;
    }
  }

  static final class Val {
    private final boolean isPaid;
    private final String eMail;

    public Val(boolean isPaid, String eMail) {
      this.isPaid = isPaid;
      this.eMail = eMail;
    }

    public boolean isPaid() {
      return isPaid;
    }

    public String getEMail() {
      return eMail;
    }
  }

  record IsRec(boolean isPaid, String getter) {}

  static class Jaxb {
    protected List<String> item;

    public List<String> getItem() {
      if (item == null) item = new ArrayList<>();
      return item;
    }
  }

  static class OptGet {
    private String note;

    public Optional<String> getNote() {
      return Optional.ofNullable(note);
    }

    public void setNote(String n) {
      note = n;
    }
  }

  static class DefGet {
    private String note;

    public String getNote() {
      return note == null ? "" : note;
    }

    public void setNote(String n) {
      note = n;
    }
  }

  static class BoolGet {
    private Boolean gift;

    public boolean isGift() {
      return Boolean.TRUE.equals(gift);
    }

    public void setGift(Boolean n) {
      gift = n;
    }
  }

  static class Touch {
    private Instant updated;
    private String status;

    public Instant getUpdated() {
      return updated;
    }

    public void setUpdated(Instant u) {
      updated = u;
    }

    public String getStatus() {
      return status;
    }

    public void setStatus(String s) {
      status = s;
      updated = Instant.now();
    }

    static Touch of() {
      var t = new Touch();
      t.setStatus("x");
      return t;
    }
  }

  static class Gen {
    private final UUID id = UUID.randomUUID();
    private final Instant at = Instant.now();

    public UUID getId() {
      return id;
    }

    public Instant getAt() {
      return at;
    }
  }

  static class Unmod {
    private final List<String> l = new ArrayList<>();

    public List<String> getL() {
      return Collections.unmodifiableList(l);
    }

    public List<String> getUpper() {
      return l.stream().map(String::toUpperCase).collect(Collectors.toList());
    }

    static Unmod of() {
      var u = new Unmod();
      u.l.add("a");
      return u;
    }
  }

  record Derived(List<String> l) {
    public List<String> getUpper() {
      return l.stream().map(String::toUpperCase).collect(Collectors.toList());
    }
  }

  static class Any {
    public String id = "1";
    private Map<String, Object> more = new LinkedHashMap<>();

    @JsonAnyGetter
    public Map<String, Object> getMore() {
      return more;
    }

    @JsonAnySetter
    public void put(String k, Object v) {
      more.put(k, v);
    }

    static Any of(Object o) {
      var a = new Any();
      a.put("k", o);
      return a;
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record NonEmpty(String a, List<String> l) {}

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record NonDef(int a, boolean b, Integer c) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record NonNull(String a, String b, List<String> l) {
    public boolean isOk() {
      return true;
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static class NonNullDef {
    public String cur = "EUR";

    static NonNullDef of() {
      var n = new NonNullDef();
      n.cur = null;
      return n;
    }
  }

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record Snake(String firstName, int itemCount) {
    public boolean isVeryBig() {
      return false;
    }
  }

  record Fmt(
      @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") LocalDateTime at,
      @JsonFormat(shape = JsonFormat.Shape.STRING) long id) {}

  record ToS(
      @JsonSerialize(using = com.fasterxml.jackson.databind.ser.std.ToStringSerializer.class)
          Long id) {}

  static class RO {
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String id;

    public String n = "n";

    static RO of() {
      var r = new RO();
      r.id = "7";
      return r;
    }
  }

  static class WO {
    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    public int pin;

    public String n = "n";
  }

  static class SetterOnly {
    private long cents = 5;

    public long getCents() {
      return cents;
    }

    public void setEuros(double e) {
      cents = (long) (e * 100);
    }

    public boolean isFree() {
      return cents == 0;
    }
  }

  static class Parent {
    @JsonManagedReference public Set<Child> kids = new HashSet<>();

    public int getCount() {
      return kids.size();
    }

    static Parent of() {
      var p = new Parent();
      for (int i = 0; i < 5; i++) {
        var c = new Child();
        c.p = p;
        c.n = i;
        c.s = i % 2 == 0 ? null : "x";
        p.kids.add(c);
      }
      return p;
    }
  }

  static class Child {
    @JsonBackReference public Parent p;
    public int n;
    public String s;

    public boolean isOdd() {
      return n % 2 == 1;
    }
  }

  @JsonDeserialize(builder = Built.B.class)
  static final class Built {
    private final String a;
    private final int n;

    private Built(String a, int n) {
      this.a = a;
      this.n = n;
    }

    public String getA() {
      return a;
    }

    public int getN() {
      return n;
    }

    public boolean isBig() {
      return n > 1;
    }

    @JsonPOJOBuilder(withPrefix = "")
    static class B {
      private String a;
      private int n$value;
      private boolean n$set;

      public B a(String a) {
        this.a = a;
        return this;
      }

      public B n(int n) {
        n$value = n;
        n$set = true;
        return this;
      }

      public Built build() {
        return new Built(a, n$set ? n$value : 4);
      }
    }
  }

  record Box<T>(T v) {}

  static class Base {
    public String a = "a";
  }

  static class Sub extends Base {
    public String b = "b";
  }

  static class Sub0 extends Base {}

  record Timed(Instant due) {
    @JsonProperty
    public long getAge() {
      return System.nanoTime();
    }
  }

  record Unw(@JsonUnwrapped Pair2 p, String z) {}

  record Sorted(List<Line> l) {
    Sorted {
      l = l.stream().sorted(Comparator.comparing(Line::sku)).toList();
    }
  }

  record Empty() {
    public boolean isNothing() {
      return true;
    }
  }

  static class Trans {
    public String a = "a";
    private transient String t = "t";

    public String getT() {
      return t;
    }
  }

  static class Logd {
    public String a = "a";
    private final Object lock = new Object();
  }

  static Map<String, Object> m(Object... kv) {
    var m = new LinkedHashMap<String, Object>();
    for (int i = 0; i < kv.length; i += 2) m.put((String) kv[i], kv[i + 1]);
    return m;
  }

  static final Instant T = Instant.parse("2027-03-04T05:06:07.123456Z");
  static final UUID U = new UUID(1, 2);

  static Set<Line> lines() {
    var s = new HashSet<Line>();
    for (int i = 0; i < 9; i++)
      s.add(
          new Line(
              "s" + i % 3,
              i % 4 == 0 ? null : i,
              i % 2 == 0 ? null : "n",
              Collections.nCopies(i % 3, "o")));
    return s;
  }

  record W0(float v) implements Sample {}

  record W1(double v) implements Sample {}

  record W2(double v) implements Sample {}

  record W3(double v) implements Sample {}

  record W4(Float v) implements Sample {}

  record W5(char v) implements Sample {}

  record W6(byte v) implements Sample {}

  record W7(long v) implements Sample {}

  record W8(BigDecimal v) implements Sample {}

  record W9(BigDecimal v) implements Sample {}

  record W10(BigDecimal v) implements Sample {}

  record W11(BigDecimal v) implements Sample {}

  record W12(BigInteger v) implements Sample {}

  record W13(Number v) implements Sample {}

  record W14(Number v) implements Sample {}

  record W15(byte[] v) implements Sample {}

  record W16(int[][] v) implements Sample {}

  record W17(char[] v) implements Sample {}

  record W18(String v) implements Sample {}

  record W19(String v) implements Sample {}

  record W20(Instant v) implements Sample {}

  record W21(Instant v) implements Sample {}

  record W22(Instant v) implements Sample {}

  record W23(LocalDate v) implements Sample {}

  record W24(LocalDateTime v) implements Sample {}

  record W25(LocalTime v) implements Sample {}

  record W26(OffsetDateTime v) implements Sample {}

  record W27(OffsetDateTime v) implements Sample {}

  record W28(ZonedDateTime v) implements Sample {}

  record W29(ZonedDateTime v) implements Sample {}

  record W30(ZonedDateTime v) implements Sample {}

  record W31(Duration v) implements Sample {}

  record W32(Period v) implements Sample {}

  record W33(YearMonth v) implements Sample {}

  record W34(Year v) implements Sample {}

  record W35(Month v) implements Sample {}

  record W36(DayOfWeek v) implements Sample {}

  record W37(MonthDay v) implements Sample {}

  record W38(ZoneId v) implements Sample {}

  record W39(TimeZone v) implements Sample {}

  record W40(Date v) implements Sample {}

  record W41(Date v) implements Sample {}

  record W42(Date v) implements Sample {}

  record W43(java.sql.Timestamp v) implements Sample {}

  record W44(java.sql.Timestamp v) implements Sample {}

  record W45(java.sql.Date v) implements Sample {}

  record W46(java.sql.Date v) implements Sample {}

  record W47(java.sql.Time v) implements Sample {}

  record W48(Calendar v) implements Sample {}

  record W49(Locale v) implements Sample {}

  record W50(Locale v) implements Sample {}

  record W51(Locale v) implements Sample {}

  record W52(Locale v) implements Sample {}

  record W53(Currency v) implements Sample {}

  record W54(java.net.URI v) implements Sample {}

  record W55(java.nio.file.Path v) implements Sample {}

  record W56(java.nio.file.Path v) implements Sample {}

  record W57(java.io.File v) implements Sample {}

  record W58(java.util.regex.Pattern v) implements Sample {}

  record W59(BitSet v) implements Sample {}

  record W60(java.util.concurrent.atomic.AtomicLong v) implements Sample {}

  record W61(StringBuilder v) implements Sample {}

  record W62(Exception v) implements Sample {}

  record W63(Optional<String> v) implements Sample {}

  record W64(Optional<List<Id>> v) implements Sample {}

  record W65(OptionalInt v) implements Sample {}

  record W66(List<String> v) implements Sample {}

  record W67(List<String> v) implements Sample {}

  record W68(Collection<String> v) implements Sample {}

  record W69(Iterable<String> v) implements Sample {}

  record W70(Deque<String> v) implements Sample {}

  record W71(Queue<Integer> v) implements Sample {}

  record W72(Set<String> v) implements Sample {}

  record W73(Set<String> v) implements Sample {}

  record W74(SequencedMap<String, Integer> v) implements Sample {}

  record W75(EnumSet<Color> v) implements Sample {}

  record W76(EnumMap<Color, Integer> v) implements Sample {}

  record W77(Map<Code, Code> v) implements Sample {}

  record W78(Map<Id, Integer> v) implements Sample {}

  record W79(Map<VId, Integer> v) implements Sample {}

  record W80(Map<LId, Integer> v) implements Sample {}

  record W81(Map<SId, Integer> v) implements Sample {}

  record W82(Map<UId, Integer> v) implements Sample {}

  record W83(Map<Pair2, Integer> v) implements Sample {}

  record W84(Map<UUID, Line> v) implements Sample {}

  record W85(Map<LocalDate, BigDecimal> v) implements Sample {}

  record W86(Map<Instant, Integer> v) implements Sample {}

  record W87(Map<ZonedDateTime, Integer> v) implements Sample {}

  record W88(Map<BigDecimal, Integer> v) implements Sample {}

  record W89(Map<Currency, Long> v) implements Sample {}

  record W90(Map<Locale, String> v) implements Sample {}

  record W91(Map<ZoneId, String> v) implements Sample {}

  record W92(Map<String, Object> v) implements Sample {}

  record W93(Map<String, Object> v) implements Sample {}

  record W94(Map<String, Object> v) implements Sample {}

  record W95(Map<String, Object> v) implements Sample {}

  record W96(Map<String, Object> v) implements Sample {}

  record W97(Map<String, Object> v) implements Sample {}

  record W98(Map<String, Object> v) implements Sample {}

  record W99(Map<String, Object> v) implements Sample {}

  record W100(Map.Entry<String, Integer> v) implements Sample {}

  record W101(Properties v) implements Sample {}

  record W102(JsonNode v) implements Sample {}

  record W103(JsonNode v) implements Sample {}

  record W104(Lines v) implements Sample {}

  record W105(HashSet<Line> v) implements Sample {}

  record W106(Sorted v) implements Sample {}

  record W107(Money v) implements Sample {}

  record W108(Pays v) implements Sample {}

  record W109(Bare v) implements Sample {}

  record W110(Pet v) implements Sample {}

  record W111(GenPet v) implements Sample {}

  record W112(IsBean v) implements Sample {}

  record W113(Val v) implements Sample {}

  record W114(IsRec v) implements Sample {}

  record W115(Jaxb v) implements Sample {}

  record W116(OptGet v) implements Sample {}

  record W117(DefGet v) implements Sample {}

  record W118(BoolGet v) implements Sample {}

  record W119(Touch v) implements Sample {}

  record W120(Gen v) implements Sample {}

  record W121(Unmod v) implements Sample {}

  record W122(Derived v) implements Sample {}

  record W123(Any v) implements Sample {}

  record W124(Any v) implements Sample {}

  record W125(NonEmpty v) implements Sample {}

  record W126(NonDef v) implements Sample {}

  record W127(NonNull v) implements Sample {}

  record W128(NonNullDef v) implements Sample {}

  record W129(Snake v) implements Sample {}

  record W130(Fmt v) implements Sample {}

  record W131(ToS v) implements Sample {}

  record W132(RO v) implements Sample {}

  record W133(WO v) implements Sample {}

  record W134(SetterOnly v) implements Sample {}

  record W135(Parent v) implements Sample {}

  record W136(Built v) implements Sample {}

  record W137(Box<Id> v) implements Sample {}

  record W138(Base v) implements Sample {}

  record W139(Base v) implements Sample {}

  record W140(Timed v) implements Sample {}

  record W141(Unw v) implements Sample {}

  record W142(Empty v) implements Sample {}

  record W143(Trans v) implements Sample {}

  record W144(Logd v) implements Sample {}

  record W145(org.apache.pekko.Done v) implements Sample {}

  record W146(org.apache.pekko.japi.Pair<String, Long> v) implements Sample {}

  static List<Sample> all() {
    return List.of(
        new W0(0.1f),
        new W1(Double.NaN),
        new W2(-0.0),
        new W3(1e21),
        new W4(1e10f),
        new W5('x'),
        new W6((byte) -3),
        new W7(Long.MAX_VALUE),
        new W8(new BigDecimal("100").stripTrailingZeros()),
        new W9(new BigDecimal("0.00000000")),
        new W10(new BigDecimal("12345678.5")),
        new W11(new BigDecimal("1.0E-7")),
        new W12(BigInteger.TEN.pow(30)),
        new W13(5L),
        new W14(new BigDecimal("1.10")),
        new W15(new byte[] {1, 2}),
        new W16(new int[][] {{1}, {2}}),
        new W17("ab".toCharArray()),
        new W18("a\u0000\t\uD83D\uDE00 @troupe"),
        new W19("gift \uD83D\uDE00".substring(0, 6)),
        new W20(T),
        new W21(Instant.MAX),
        new W22(Instant.MIN),
        new W23(LocalDate.MAX),
        new W24(LocalDateTime.of(2027, 1, 1, 0, 0)),
        new W25(LocalTime.MAX),
        new W26(T.atOffset(ZoneOffset.ofHours(2))),
        new W27(OffsetDateTime.MAX),
        new W28(T.atZone(ZoneId.of("UTC"))),
        new W29(T.atZone(ZoneId.of("Etc/UTC"))),
        new W30(Instant.parse("2027-10-31T01:30:00Z").atZone(ZoneId.of("Europe/Berlin"))),
        new W31(Duration.ofMillis(-1500)),
        new W32(Period.ofMonths(14)),
        new W33(YearMonth.of(2027, 1)),
        new W34(Year.of(2027)),
        new W35(Month.JANUARY),
        new W36(DayOfWeek.MONDAY),
        new W37(MonthDay.of(2, 29)),
        new W38(ZoneOffset.UTC),
        new W39(TimeZone.getTimeZone("Europe/Berlin")),
        new W40(Date.from(T)),
        new W41(java.sql.Timestamp.from(Instant.ofEpochSecond(1800000000))),
        new W42(java.sql.Date.valueOf("2027-03-04")),
        new W43(java.sql.Timestamp.from(T)),
        new W44(new java.sql.Timestamp(1800000000123L)),
        new W45(java.sql.Date.valueOf("2027-03-04")),
        new W46(new java.sql.Date(1800000000123L)),
        new W47(java.sql.Time.valueOf("10:11:12")),
        new W48(GregorianCalendar.from(T.atZone(ZoneOffset.UTC))),
        new W49(Locale.GERMANY),
        new W50(Locale.forLanguageTag("zh-Hant-TW")),
        new W51(Locale.of("en_US")),
        new W52(Locale.ROOT),
        new W53(Currency.getInstance("EUR")),
        new W54(java.net.URI.create("urn:a:b")),
        new W55(java.nio.file.Path.of("exports/a.csv")),
        new W56(java.nio.file.Path.of("/exports/a.csv")),
        new W57(new java.io.File("exports/a.csv")),
        new W58(java.util.regex.Pattern.compile("a", 2)),
        new W59(BitSet.valueOf(new long[] {5})),
        new W60(new java.util.concurrent.atomic.AtomicLong(4)),
        new W61(new StringBuilder("a")),
        new W62(new IllegalStateException("x")),
        new W63(null),
        new W64(Optional.of(List.of(new Id("a")))),
        new W65(OptionalInt.of(1)),
        new W66(null),
        new W67(Arrays.asList("a", null)),
        new W68(Set.of("a", "b", "c")),
        new W69(List.of("a")),
        new W70(new ArrayDeque<>(List.of("a", "b"))),
        new W71(new PriorityQueue<>(List.of(3, 1, 2))),
        new W72(new TreeSet<>(List.of("b", "a"))),
        new W73(
            Stream.of("bb", "a")
                .collect(
                    Collectors.toCollection(
                        () -> new TreeSet<>(Comparator.comparing(String::length))))),
        new W74(new LinkedHashMap<>(Map.of("a", 1))),
        new W75(EnumSet.allOf(Color.class)),
        new W76(new EnumMap<>(Map.of(Color.GREEN, 1))),
        new W77(Map.of(Code.A, Code.B)),
        new W78(Map.of(new Id("a"), 1)),
        new W79(Map.of(new VId("a"), 1, new VId("{x"), 2)),
        new W80(Map.of(new LId(4), 1)),
        new W81(Map.of(new SId("a"), 1, new SId("007"), 2, new SId("7"), 3)),
        new W82(Map.of(new UId(U), 1)),
        new W83(Map.of(new Pair2("a", 1), 1)),
        new W84(Map.of(U, new Line("a", 1, null, null))),
        new W85(Map.of(LocalDate.of(2027, 1, 1), BigDecimal.ONE)),
        new W86(Map.of(T, 1)),
        new W87(Map.of(T.atZone(ZoneId.of("Europe/Berlin")), 1)),
        new W88(Map.of(new BigDecimal("0.19"), 1)),
        new W89(Map.of(Currency.getInstance("EUR"), 1L)),
        new W90(Map.of(Locale.GERMANY, "a")),
        new W91(Map.of(ZoneId.of("Europe/Berlin"), "a")),
        new W92(
            m(
                "a",
                1L,
                "b",
                new BigDecimal("1.10"),
                "c",
                U,
                "d",
                T,
                "e",
                null,
                "f",
                List.of(1L),
                "g/~",
                1.5f)),
        new W93(m("a", Color.RED)),
        new W94(m("a", new Id("a"))),
        new W95(m("a", new String[] {"x"})),
        new W96(m("a", Optional.of("x"))),
        new W97(m("a", Map.of(1, "x"))),
        new W98(m("a", java.sql.Timestamp.from(T))),
        new W99(m("a", Date.from(T), "b", Set.of("x"), "c", new byte[] {1})),
        new W100(Map.entry("a", 1)),
        new W101(new Properties()),
        new W102(
            new ObjectMapper().createObjectNode().put("a", new BigDecimal("19.90")).put("b", 1L)),
        new W103(
            new ObjectMapper()
                .createObjectNode()
                .put("a", new BigDecimal("0.123456789012345678901"))),
        new W104(new Lines(lines())),
        new W105(new HashSet<>(lines())),
        new W106(new Sorted(List.copyOf(lines()))),
        new W107(new Money(BigDecimal.TEN, Currency.getInstance("EUR"))),
        new W108(
            new Pays(
                Set.of(
                    new Card("1"),
                    new Cash(),
                    new Iban(1, null),
                    new Iban(2, "b"),
                    new Card(null)))),
        new W109(new B1("x")),
        new W110(new Dog("d")),
        new W111(new GenCat()),
        new W112(new IsBean()),
        new W113(new Val(true, "a")),
        new W114(new IsRec(true, "a")),
        new W115(new Jaxb()),
        new W116(new OptGet()),
        new W117(new DefGet()),
        new W118(new BoolGet()),
        new W119(Touch.of()),
        new W120(new Gen()),
        new W121(Unmod.of()),
        new W122(new Derived(List.of("a"))),
        new W123(Any.of("v")),
        new W124(Any.of(5L)),
        new W125(new NonEmpty("", List.of())),
        new W126(new NonDef(0, false, 1)),
        new W127(new NonNull(null, "b", null)),
        new W128(NonNullDef.of()),
        new W129(new Snake("a", 0)),
        new W130(new Fmt(LocalDateTime.of(2027, 1, 1, 1, 1, 1, 5000), 7)),
        new W131(new ToS(7L)),
        new W132(RO.of()),
        new W133(new WO()),
        new W134(new SetterOnly()),
        new W135(Parent.of()),
        new W136(new Built.B().a("a").build()),
        new W137(new Box<>(new Id("a"))),
        new W138(new Sub()),
        new W139(new Sub0()),
        new W140(new Timed(T)),
        new W141(new Unw(new Pair2("a", 0), "z")),
        new W142(new Empty()),
        new W143(new Trans()),
        new W144(new Logd()),
        new W145(org.apache.pekko.Done.done()),
        new W146(org.apache.pekko.japi.Pair.create("a", 1L)));
  }
}
