package io.ottla.compat.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One jar with all {@link TeamPlugins} gives the same results on three nodes of either broker. */
@Tag("long")
class SamePluginsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void eachKindOfPluginDecides(TargetKind kind) throws Exception {
        try (PluginCluster cluster = PluginCluster.start(kind, folder, List.of(TeamJar.write(folder)), keys());
                Admin ops = Admin.create(login(cluster, "olga@ops", "!"))) {
            checkLogins(cluster);
            checkTopicPolicy(ops);
            checkConfigPolicy(ops);
            checkAcls(ops);
            checkForwardedRights(cluster);
            checkRecords(login(cluster, "rita@red", "!"));
        }
    }

    private static Map<String, String> keys() {
        String tokens = TeamPlugins.Tokens.class.getName();
        Map<String, String> keys = PluginCluster.tokenKeys(tokens, tokens, "");
        keys.put("listener.name.out.sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER");
        keys.put("listener.name.out.plain.sasl.server.callback.handler.class", TeamPlugins.Passwords.class.getName());
        keys.put("listener.name.out.plain.sasl.jaas.config", PLAIN + "suffix=\"!\";");
        keys.put("principal.builder.class", TeamPlugins.Members.class.getName());
        keys.put("authorizer.class.name", TeamPlugins.Teams.class.getName());
        keys.put("alter.config.policy.class.name", TeamPlugins.Configs.class.getName());
        keys.putAll(TeamJar.POLICY_FROM_VAULT);
        return keys;
    }

    private static Map<String, Object> login(PluginCluster cluster, String user, String suffix) {
        return cluster.client("PLAIN", PLAIN + "username=\"%s\" password=\"%s\";".formatted(user, user + suffix));
    }

    private static String outcome(Future<?> call) {
        try {
            call.get();
            return "done";
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName() + ": " + e.getCause().getMessage();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Optional.empty(), Optional.empty());
    }

    private static String create(Admin admin, NewTopic topic) {
        return outcome(admin.createTopics(List.of(topic)).all());
    }

    private static void checkLogins(PluginCluster cluster) {
        Map.of("olga@ops", "Invalid username or password", "broken", "credentials for user could not be verified")
                .forEach((user, text) -> {
                    try (Admin admin = Admin.create(login(cluster, user, "?"))) {
                        assertThat(outcome(admin.listTopics().names()))
                                .isEqualTo("SaslAuthenticationException: Authentication failed: " + text);
                    }
                });
    }

    private static void checkTopicPolicy(Admin ops) {
        assertThat(create(ops, topic("blue").configs(Map.of("retention.ms", "5"))))
                .isEqualTo("done");
        assertThat(create(ops, topic("no-go").configs(Map.of("retention.ms", "5"))))
                .isEqualTo("PolicyViolationException: 1 1 null {retention.ms=5}");
        assertThat(create(ops, new NewTopic("no-go", Map.of(0, List.of(2, 1)))))
                .isEqualTo("PolicyViolationException: null null {0=[2, 1]} {}");
        assertThat(create(ops, new NewTopic("no-go", 1, (short) 4))).startsWith("InvalidReplicationFactor");
        assertThat(create(ops, topic("broken")))
                .startsWith("UnknownServerException")
                .doesNotContain("secret");
    }

    private static void checkConfigPolicy(Admin ops) {
        assertThat(create(ops, topic("table").configs(Map.of("cleanup.policy", "compact"))))
                .isEqualTo("PolicyViolationException: TOPIC {cleanup.policy=compact}");
        var blue = new ConfigResource(ConfigResource.Type.TOPIC, "blue");
        var append = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.APPEND);
        var delete = new AlterConfigOp(new ConfigEntry("retention.ms", null), AlterConfigOp.OpType.DELETE);
        assertThat(outcome(ops.incrementalAlterConfigs(Map.of(blue, List.of(append, delete)))
                        .all()))
                .isEqualTo("PolicyViolationException: TOPIC {cleanup.policy=delete,compact, retention.ms=null}");
        assertThat(outcome(ops.incrementalAlterConfigs(Map.of(blue, List.of(delete)))
                        .all()))
                .isEqualTo("done");
    }

    private static void checkAcls(Admin ops) throws Exception {
        Collection<AclBinding> acls =
                ops.describeAcls(AclBindingFilter.ANY).values().get();
        assertThat(acls).extracting(acl -> acl.entry().principal()).containsExactly("Team:ops");
        assertThat(outcome(ops.createAcls(acls).all())).isEqualTo("InvalidRequestException: no new ACLs");
        assertThat(outcome(ops.deleteAcls(List.of(AclBindingFilter.ANY)).all()))
                .isEqualTo("InvalidRequestException: ACLs stay");
        assertThat(outcome(ops.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "trap")))
                        .all()))
                .startsWith("UnknownServerException")
                .doesNotContain("secret");
    }

    /** A change of a broker's configuration goes to that broker. So at least two of them forward a principal. */
    private static void checkForwardedRights(PluginCluster cluster) {
        var change = new AlterConfigOp(new ConfigEntry("max.connections", "999"), AlterConfigOp.OpType.SET);
        try (Admin ops = Admin.create(login(cluster, "sam@ops", "!"));
                Admin red = Admin.create(login(cluster, "sam@red", "!"))) {
            for (String id : List.of("1", "2", "3")) {
                Map<ConfigResource, Collection<AlterConfigOp>> changes =
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, id), List.of(change));
                assertThat(outcome(ops.incrementalAlterConfigs(changes).all())).isEqualTo("done");
                assertThat(outcome(red.incrementalAlterConfigs(changes).all())).startsWith("ClusterAuthorization");
            }
            assertThat(create(red, new NewTopic("red", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"))))
                    .isEqualTo("done");
            assertThat(create(red, topic("green"))).startsWith("TopicAuthorization");
        }
    }

    private static void checkRecords(Map<String, Object> red) {
        try (var producer = new KafkaProducer<>(red, new StringSerializer(), new StringSerializer())) {
            assertThat(outcome(producer.send(new ProducerRecord<>("red", "a")))).isEqualTo("done");
            assertThat(outcome(producer.send(new ProducerRecord<>("blue", "a"))))
                    .startsWith("TopicAuthorization");
        }
        red.putAll(Map.of("group.id", "red", "group.protocol", "consumer", "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(red, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(new SubscriptionPattern("red|blue"));
            assertThat(consumer.poll(PATIENCE)).hasSize(1);
            assertThat(consumer.assignment()).containsExactly(new TopicPartition("red", 0));
        }
    }
}
