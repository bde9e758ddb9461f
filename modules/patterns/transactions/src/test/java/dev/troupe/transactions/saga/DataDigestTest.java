package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.codec.RequestDigest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataDigestTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"cents":1}                       | {"cents":2}                         | true
          {"from":"a","to":"b"}             | {"from":"b","to":"a"}               | true
          [{"a":1,"n":1},{"a":2,"n":2}]     | [{"a":1,"n":2},{"a":2,"n":1}]       | true
          {"items":[1]}                     | {"items":[1,1]}                     | true
          {"a":1.0,"set":[1,2]}             | {"set":[2,1],"a":1}                 | false
          {"cents":1}                       | {"cents":1,"added":0}               | false
          {"sum":1,"@troupe":{"version":2}} | {"sum":100,"@troupe":{"version":3}} | false
          no JSON                           | {"cents":1}                         | false
          """)
  void onlyOtherValuesOfTheSameFieldsContradict(String first, String second, boolean contradicts) {
    long digest = EarlierDataDigest.of(Facts.of(LocalStep.JSON, first));
    assertThat(EarlierDataDigest.contradicts(digest, Facts.of(LocalStep.JSON, second)))
        .isEqualTo(contradicts);
    var later = RequestDigest.ofUntyped(second, 12).orElseThrow();
    assertThat(RequestDigest.ofUntyped(first, 12).stream().allMatch(later::matches))
        .isNotEqualTo(contradicts);
  }
}
