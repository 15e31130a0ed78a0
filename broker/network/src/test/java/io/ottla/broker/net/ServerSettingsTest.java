package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerSettingsTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 3", "64, 63"})
    void kafkasDefaultOfThreadsLeavesOneCoreFree(int cores, int loops) {
        assertThat(ServerSettings.ioThreads(3, false, cores)).isEqualTo(loops);
        assertThat(ServerSettings.ioThreads(3, true, cores)).isEqualTo(loops);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8})
    void anotherNumberOfThreadsHolds(int threads) {
        assertThat(ServerSettings.ioThreads(threads, true, 2)).isEqualTo(threads);
    }
}
