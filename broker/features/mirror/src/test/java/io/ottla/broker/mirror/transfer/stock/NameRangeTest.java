package io.ottla.broker.mirror.transfer.stock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rights that are tried for a pattern cover all names that it matches. */
class NameRangeTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            .*;                     .*
            orders.*|payments;      orders.* payments
            ^orders$;               orders
            shop.orders|a\\.b\\-c.+; shop.orders a.b-c.*
            orders?;                order.*
            orders-(eu|us)|a;       orders-.* a
            (orders|payments);      .*
            (?i)orders;             .*
            a[|]b;                  a.*
            a\\|b;                  a|b
            a\\d+|b{2};             a.* .*
            """)
    void aPatternIsWidenedToNamesAndPrefixes(String pattern, String ranges) {
        assertThat(NameRange.of(pattern)).extracting(NameRange::shown).isEqualTo(List.of(ranges.split(" ")));
    }
}
