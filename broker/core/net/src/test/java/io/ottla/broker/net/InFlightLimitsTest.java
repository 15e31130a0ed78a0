package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.PlatformDependent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The memory for requests and responses in flight fits that of the JVM and of its container. */
@Isolated("sets a system property")
class InFlightLimitsTest {
    private static InFlightLimits limits(long queuedBytes) {
        return InFlightLimits.of(new ServerSettings.Requests(1 << 20, queuedBytes));
    }

    @Test
    void aSettingCannotPromiseMoreThanJavaGives() {
        InFlightLimits limits = limits(Long.MAX_VALUE / 2);

        assertThat(limits.totalBytes() + limits.unreadBytes()).isLessThan(PlatformDependent.maxDirectMemory());
        assertThat(limits(2 << 20).totalBytes()).isEqualTo(2 << 20);
    }

    @Test
    void theDefaultsFitBesideAFullHeap() {
        long roomBytes = Runtime.getRuntime().maxMemory() / 2;
        System.setProperty(
                "ottla.memory.limit", Long.toString(Runtime.getRuntime().maxMemory() + roomBytes));
        try {
            InFlightLimits limits = limits(-1);

            assertThat(limits.totalBytes() + limits.unreadBytes()).isBetween(roomBytes / 2, roomBytes);
        } finally {
            System.clearProperty("ottla.memory.limit");
        }
    }
}
