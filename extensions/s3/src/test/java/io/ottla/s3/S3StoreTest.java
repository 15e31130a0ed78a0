package io.ottla.s3;

import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class S3StoreTest {
    private static final Duration AT_MOST = Duration.ofMinutes(5);

    @Test
    void copesWithBadAnswers() throws Exception {
        OwnNetwork.run(BadAnswerCases.class, AT_MOST);
    }

    @Test
    void findsProxiesAndCredentials() throws Exception {
        OwnNetwork.run(RouteCases.class, AT_MOST);
    }

    @Test
    @Tag("long")
    void worksWithARealStore() throws Exception {
        SeaweedFs.assumeInstalled();
        OwnNetwork.run(RealStoreCases.class, AT_MOST);
    }
}
