package io.ottla.broker.mirror.transfer.stock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternPartsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "orders|shop.paid;''",
                "orders|typo;typo",
                "shop[.](paid|snet);snet",
                "(?i)^(?:ORDERS|typo.*)$;typo.*",
                ".*|ord.*;''",
                "(?!(a|b)$).*;''",
                "orders(-old)?;''",
                "order[s|x];''",
                "orders,shop.paid;orders,shop.paid",
                "order|orders;order"
            })
    void onlyAlternativesWithoutAnyNameAreFound(String pattern, String unmatched) {
        assertThat(String.join(" ", PatternParts.unmatched(pattern, List.of("orders", "shop.paid"))))
                .isEqualTo(unmatched);
    }
}
