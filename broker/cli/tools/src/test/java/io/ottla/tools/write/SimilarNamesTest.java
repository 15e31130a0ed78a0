package io.ottla.tools.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which new names of topics count as typos. */
class SimilarNamesTest {
    @ParameterizedTest
    @CsvSource({
        "pricse, prices",
        "price, prices",
        "Prices, prices",
        "orders.eu, orders-eu",
        "orderEvents, order_events",
        "ordrs-1, orders-1",
        "lgo, log",
        "paiment, payments",
        "shop.odrers.v2, shop.orders.v2"
    })
    void aTypoNamesTheExistingTopic(String typed, String existing) {
        assertThat(SimilarNames.find(typed, List.of("other", existing))).contains(existing);
    }

    @ParameterizedTest
    @CsvSource({
        "orders-2, orders-1", "orders2, orders", "orders-1001, orders-1010", "orders.v2, orders.v1", "b, a",
        "orders-dk, orders-de", "topicB, topicA", "orders-dlq, orders", "exported, imported", "greetings, prices"
    })
    void aSiblingIsNoTypo(String typed, String existing) {
        assertThat(SimilarNames.find(typed, List.of(existing))).isEmpty();
    }
}
