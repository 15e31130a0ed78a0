package io.ottla.compat.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.SeaweedFs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OneBrokerCases {
    @Test
    void aBrokerServesWithoutItsStoreAndUploadsOnceItIsThere(@TempDir Path folder) throws Exception {
        try (Target broker =
                TargetKind.OTTLA.create(BucketNodes.withBucket(TargetSettings.in(folder.resolve("broker"))))) {
            broker.start();
            Ledger ledger = new Ledger(broker, 1 << 20);
            ledger.write(broker, 10, () -> {});
            Await.until(
                    Ledger.AT_MOST,
                    () -> "the error in " + log(broker),
                    () -> log(broker).contains("cannot use"));
            ledger.checkFrom(broker, 0);

            try (SeaweedFs store = SeaweedFs.start(folder.resolve("store"))) {
                ledger.awaitSmallDisk(broker);
                ledger.checkFrom(broker, 0);
                assertThat(log(broker))
                        .containsOnlyOnce("cannot use the bucket logs: http://localhost:8333 accepts no connection")
                        .doesNotContain(SeaweedFs.SECRET);
            }
        }
    }

    private static String log(Target broker) {
        return contentOf(broker.logFile().toFile(), UTF_8);
    }
}
