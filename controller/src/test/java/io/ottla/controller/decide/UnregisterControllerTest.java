package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.RegisterControllerRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the removal of a controller's registration. Controller 1 is the active one. */
final class UnregisterControllerTest {
    private final DecidingCluster cluster = DecidingCluster.latest();

    @Test
    void aRemovedControllerNoLongerBlocksAnUpgrade() {
        UpdateFeatures upgrade = new UpdateFeatures(
                List.of(new UpdateFeatures.Update("group.version", (short) 1, UpdateFeatures.UpgradeType.UPGRADE)),
                false);
        cluster.apply(new RegisterControllerRecord().controllerId(3));
        assertThat(cluster.refuse(upgrade).message()).contains("Controller 3");

        cluster.accept(new UnregisterController(3));
        cluster.accept(upgrade);

        assertThat(cluster.refusalCode(new UnregisterController(3))).isEqualTo(ErrorCode.CONTROLLER_ID_NOT_REGISTERED);
    }

    @Test
    void theActiveControllerStays() {
        cluster.apply(new RegisterControllerRecord().controllerId(1));

        assertThat(cluster.refusalCode(new UnregisterController(1))).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void aLogOfAnEarlierLevelGetsNoSuchRecord() {
        DecidingCluster earlier = DecidingCluster.at(32, true);
        earlier.apply(new RegisterControllerRecord().controllerId(3));

        assertThat(earlier.refusalCode(new UnregisterController(3))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}
