package io.ottla.broker.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.config.SettingsException;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a broker follows the cluster's dynamic configuration. */
class OwnConfigsListenerTest {
    private static final String KEY = "max.connections";
    private static final int THIS = 1;
    private static final int OTHER = 2;

    private final BrokerConfigs byFile = BrokerConfigs.of(Map.of(KEY, "10"));
    private final DecidingController controller = new DecidingController(byFile);
    private final List<Integer> reported = new ArrayList<>();
    private final OwnConfigsListener listener =
            new OwnConfigsListener(byFile, THIS, configs -> reported.add((Integer) configs.get(KEY)));

    @Test
    void aValueForThisBrokerOverridesTheOneForAll() {
        change(listener, ConfigResource.CLUSTER_DEFAULT, "20");
        change(listener, ConfigResource.broker(THIS), "30");
        change(listener, ConfigResource.CLUSTER_DEFAULT, "40");
        assertThat(reported).containsExactly(20, 30, 30);
    }

    @Test
    void theValueOfTheFileHoldsAgainAfterTheDynamicOneIsRemoved() {
        change(listener, ConfigResource.broker(THIS), "30");
        change(listener, ConfigResource.broker(THIS), null);
        assertThat(reported).containsExactly(30, 10);
    }

    @Test
    void configsOfTopicsAndOtherBrokersAreNotReported() {
        change(listener, ConfigResource.broker(OTHER), "30");
        change(listener, ConfigResource.topic("topic"), "30");
        assertThat(reported).isEmpty();
    }

    /** An unusable value causes an exception, which must not end the controller's thread. */
    @Test
    void aValueThatCannotBeUsedIsIgnored() {
        OwnConfigsListener refusing = new OwnConfigsListener(byFile, THIS, configs -> {
            throw new SettingsException("wrong");
        });
        assertThatNoException().isThrownBy(() -> change(refusing, ConfigResource.broker(THIS), "30"));
    }

    private void change(OwnConfigsListener following, ConfigResource resource, String value) {
        ClusterImage before = controller.image();
        controller.set(resource, KEY, value);
        following.onImage(before, controller.image(), controller.takeDelta(before));
    }
}
