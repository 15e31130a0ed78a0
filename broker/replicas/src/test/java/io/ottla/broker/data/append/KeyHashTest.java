package io.ottla.broker.data.append;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Compares the hash of keys with that of Kafka's producers. */
class KeyHashTest {
    private static final int KEYS = 1_000;

    /** The keys have 0 to 39 bytes. */
    @Test
    void keysHaveTheSameHashAsInKafka() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int length = 0; length < KEYS; length++) {
            byte[] key = new byte[length % 40];
            random.nextBytes(key);

            assertThat(KeyHash.murmur2(key))
                    .as("seed %d, length %d", seed, key.length)
                    .isEqualTo(Utils.murmur2(key));
        }
    }
}
