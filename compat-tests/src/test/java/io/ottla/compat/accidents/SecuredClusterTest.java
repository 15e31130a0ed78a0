package io.ottla.compat.accidents;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.OwnNetwork;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link SecuredClusterCases} where its mounts and host names affect nothing else. */
@Tag("long")
@Guarantee("secured-cluster")
class SecuredClusterTest {
    @Test
    void thePageLeadsFromNothingToARenewedCluster() throws Exception {
        assumeTrue(Files.exists(NamedHosts.LIBRDKAFKA), "needs .ci/install-librdkafka");
        OwnNetwork.run(SecuredClusterCases.class, Duration.ofMinutes(15));
    }
}
