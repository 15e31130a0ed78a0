package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TierSignsTest {
    private static final Viewer ADMIN = new Viewer(true, any -> true, any -> true, any -> true);

    @Test
    void onlyAViewerOfTheClusterLearnsWhyTheStoreFails() {
        var backlog = new TierSnapshot.Backlog(1, 1, 1_000_000);
        var led = new TierSnapshot.Led(
                new RemotePartition("t", Uuid.ZERO, 0), 0, 9, 0, 0, 0, backlog, true, Optional.empty());
        List<Sign> all = TierSigns.of(new TierSnapshot(Optional.of("no bucket logs"), 0, 0, 0, 0, List.of(led)));

        assertThat(Sign.shown(all, ADMIN))
                .map(sign -> sign.type() + " " + sign.detail())
                .containsExactly("STORE_FAILS no bucket logs", "TIER_GAP ", "UPLOAD_WAITS ");
        assertThat(Sign.shown(all, new Viewer(false, topic -> false, any -> true, any -> true)))
                .containsExactly(Sign.ofBroker(Sign.Type.STORE_FAILS, 1, ""));
    }
}
