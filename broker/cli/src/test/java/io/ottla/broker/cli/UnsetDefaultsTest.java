package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting that is removed returns to Ottla's default, and so that value decides if the change does harm. */
@Tag("full")
class UnsetDefaultsTest {
    private static final List<Ottla> NODES = new ArrayList<>();
    private static ShortFormUser user;

    /** An {@code OttlaCluster} would set {@code min.insync.replicas}, and so have no default that follows the replicas. */
    @BeforeAll
    static void start() {
        String controller = "localhost:" + FreePorts.pick();
        for (int id = 1; id <= 3; id++) {
            NODES.add(Ottla.start(Settings.builder()
                    .temporaryData()
                    .newClusterId("unset-defaults")
                    .set("ottla.defaults", "ottla")
                    .set("node.id", Integer.toString(id))
                    .set("process.roles", id == 1 ? "broker,controller" : "broker")
                    .set("controller.quorum.voters", "1@" + controller)
                    .set("controller.listener.names", "CONTROLLER")
                    .set("listeners", "PLAINTEXT://localhost:0" + (id == 1 ? ",CONTROLLER://" + controller : ""))
                    .build()));
        }
        user = ShortFormUser.at(NODES.getLast().endpoints().getFirst());
    }

    @AfterAll
    static void stop() {
        NODES.reversed().forEach(Ottla::close);
    }

    @ParameterizedTest
    @CsvSource({"min.insync.replicas, 2", "ottla.acks.all.flush.enable, true"})
    void anEqualDefaultNeedsNoForce(String key, String value) {
        user.run(0, "topics create of-" + key + " -r 3 " + key + "=" + value);

        user.run(0, "topics alter of-" + key + " --unset " + key);
    }

    @ParameterizedTest
    @CsvSource({"3, from 3 to 2", "2, from 2 to 1"})
    void aLowerDefaultIsNamed(int replicas, String harm) {
        user.run(0, "topics create all-%1$d -r %1$d min.insync.replicas=%1$d --force".formatted(replicas));

        assertThat(user.run(1, "topics alter all-" + replicas + " --unset min.insync.replicas"))
                .contains(harm);
    }

    @ParameterizedTest
    @CsvSource({"share.isolation.level, read_committed", "ottla.share.dead.letters.enable, true"})
    void anEqualDefaultOfAGroupNeedsNoForce(String key, String value) throws Exception {
        var group = new ConfigResource(ConfigResource.Type.GROUP, key);
        try (Admin admin = Admin.create(
                Map.<String, Object>of("bootstrap.servers", NODES.getLast().bootstrapServers()))) {
            var setting = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(group, List.of(setting))).all().get();
        }
        // The command returns when the brokers have applied all earlier changes.
        user.run(0, "topics create after-" + key);

        user.run(0, "__guard configs --alter --group " + key + " --delete-config " + key);
    }
}
