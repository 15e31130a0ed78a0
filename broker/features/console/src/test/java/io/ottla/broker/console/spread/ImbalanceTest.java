package io.ottla.broker.console.spread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that only an imbalance that can be mended is named. */
class ImbalanceTest {
    /**
     * @param racks a letter for each broker
     * @param partitions for each, a digit for each replica; the leader is first
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aaa | 12 21 12 21       | Replicas are out of balance: broker 2 has 4, broker 3 has 0
            abc | 12 21 12 21       | Replicas are out of balance: broker 2 has 4, broker 3 has 0
            aa  | 12 12 12          | Leaders are out of balance: broker 1 has 3, broker 2 has 0
            aa  | 1 1               |
            abb | 12 13 21 31 21 31 |
            """)
    void racksAndSmallDifferencesAreNoImbalance(String racks, String partitions, String expected) {
        Imbalance imbalance = new Imbalance();
        for (int id = 1; id <= racks.length(); id++) {
            imbalance.addBroker(id, racks.substring(id - 1, id), 0);
        }
        for (String digits : partitions.split(" ", -1)) {
            List<Integer> replicas =
                    digits.chars().mapToObj(digit -> digit - '0').toList();
            imbalance.addPartition(replicas.getFirst(), replicas);
        }

        assertThat(imbalance.sentence()).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"5, false", "8, true"})
    void onlyLeadersBeyondTheSurplusForEvenTrafficAreAnImbalance(int leadsOfSecond, boolean isNamed) {
        Imbalance imbalance = new Imbalance();
        imbalance.addBroker(1, null, -2);
        imbalance.addBroker(2, null, 2);
        imbalance.addPartition(1, List.of(1, 2));
        for (int led = 0; led < leadsOfSecond; led++) {
            imbalance.addPartition(2, List.of(2, 1));
        }

        assertThat(imbalance.sentence().isPresent()).isEqualTo(isNamed);
    }
}
