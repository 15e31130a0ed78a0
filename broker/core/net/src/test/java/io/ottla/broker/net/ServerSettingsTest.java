package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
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

    @ParameterizedTest
    @CsvSource({"102400, true, -1", "102400, false, 102400", "65536, true, 65536"})
    void onlyBrokersGetTheKernelsSendBufferForKafkasDefault(int configured, boolean isForBrokers, int bytes) {
        var listener = new ListenAddress("A", "", 0, isForBrokers, Optional.empty(), Optional.empty());

        assertThat(new ServerSettings.Sockets(configured, -1, 50).sendBufferBytesAt(listener))
                .isEqualTo(bytes);
    }
}
