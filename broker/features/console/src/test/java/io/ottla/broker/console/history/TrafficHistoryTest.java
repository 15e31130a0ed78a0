package io.ottla.broker.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.status.traffic.TrafficField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The history of users and clients adds up the reports of two brokers. */
class TrafficHistoryTest {
    private static final ClientName SHOP = new ClientName("shop", "ann");

    private final TrafficHistory history = new TrafficHistory();

    /** A report as a console reads it from a response. */
    private static Optional<TrafficField> counted(Map<ClientName, Integer> requestsPerS) {
        Map<ClientName, TrafficAmount> rates = new TreeMap<>();
        requestsPerS.forEach((client, rate) -> rates.put(client, new TrafficAmount(0, 0, rate, 0)));
        var field = new TrafficField(new TrafficReport(rates, Map.of(), TrafficAmount.NONE), true);
        return TrafficField.in(List.of(field.toField()));
    }

    /** @param fields of the brokers 1 and 2. A broker without an entry is silent */
    private void add(long tick, List<Optional<TrafficField>> fields) {
        Sample sample = new Sample(Reports.image(List.of()), List.of(1, 2));
        for (int index = 0; index < fields.size(); index++) {
            sample.add(index + 1, Reports.report(0, Map.of(), List.of()));
            sample.addTraffic(index + 1, fields.get(index));
        }
        history.add(tick, sample);
    }

    @Test
    void aSilentBrokerLeavesAGapAndAnIdleClientAZero() {
        add(1, List.of(counted(Map.of(SHOP, 3)), counted(Map.of(SHOP, 4))));
        add(2, List.of(counted(Map.of(SHOP, 3))));
        add(3, List.of(counted(Map.of()), counted(Map.of())));

        assertThat(Series.sum(List.of(history.users().get("ann").requestsPerS), Range.HOUR, 3))
                .endsWith(7.0, Double.NaN, 0.0);
    }

    @Test
    void aBrokerWithoutAccountingIsNamedAndLeavesNoGap() {
        add(1, List.of(counted(Map.of(SHOP, 3)), Optional.empty()));

        assertThat(history.clients().get(SHOP).requestsPerS.at(1)).isEqualTo(3);
        assertThat(history.missingBrokers()).containsExactly(2);
    }

    @Test
    void aHeavyClientGetsAHistoryAfterAFloodHasTakenAllPlaces() {
        Map<ClientName, Integer> flood = new TreeMap<>();
        IntStream.range(0, 400).forEach(index -> flood.put(new ClientName("id-" + index, "eve"), 1));
        add(1, List.of(counted(flood), counted(Map.of())));
        add(2, List.of(counted(flood), counted(Map.of(SHOP, 10))));

        assertThat(history.clients()).hasSize(TrafficHistory.CLIENTS_MAX).containsKey(SHOP);
    }
}
