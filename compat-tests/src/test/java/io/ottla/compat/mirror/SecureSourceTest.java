package io.ottla.compat.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.SecureTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mirrors a source by TLS and by each kind of login, with its ACLs. */
@Tag("long")
class SecureSourceTest {
    private static final Map<String, SecureTarget.Access> SOURCES = new TreeMap<>(Map.of(
            "tls", SecureTarget.Access.TLS,
            "mutual", SecureTarget.Access.MUTUAL_TLS,
            "plain", SecureTarget.Access.PLAIN,
            "scram", SecureTarget.Access.SCRAM));
    private static final String WRONG_PASSWORD = "not-the-secret";

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void recordsAndAclsAreCopiedAndNoSecretIsShown(TargetKind kind) throws Exception {
        try (SecureTarget source = SecureTarget.start(kind);
                Target mirror = TargetKind.OTTLA.create(settingsFor(source))) {
            mirror.start();
            for (var each : SOURCES.entrySet()) {
                String topic = each.getValue().topic(each.getKey());
                write(source, each.getValue(), topic);
                MirrorCommand.succeed(mirror, "start", each.getKey(), "--topics", topic);
                assertThat(firstValue(mirror, topic)).isEqualTo(topic);
            }

            assertThat(MirrorCommand.succeed(mirror, "start", "scram", "--topics", "alice-scram", "--acls"))
                    .contains("User:alice");
            ToolResult refused = MirrorCommand.run(mirror, "start", "wrong", "--topics", ".*");

            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.errors()).contains("nothing was changed", "login");
            try (Admin admin = Clients.admin(mirror)) {
                Await.until(() -> admin.describeAcls(AclBindingFilter.ANY)
                        .values()
                        .get()
                        .toString()
                        .contains("name=alice-, patternType=PREFIXED"));
                var broker = new ConfigResource(ConfigResource.Type.BROKER, TargetSettings.NODE_ID);
                var settings = Clients.get(
                                admin.describeConfigs(List.of(broker)).all())
                        .get(broker)
                        .entries();
                String shown = refused
                        + Files.readString(mirror.logFile())
                        + settings.stream().map(ConfigEntry::value).toList();
                assertThat(shown).doesNotContain(SecureTarget.PASSWORD, WRONG_PASSWORD, "unknown key");
            }
        }
    }

    private TargetSettings settingsFor(SecureTarget source) throws IOException {
        TargetSettings settings = TargetSettings.in(folder)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
        Map<String, SecureTarget.Access> all = new TreeMap<>(SOURCES);
        all.put("wrong", SecureTarget.Access.SCRAM);
        for (var each : all.entrySet()) {
            for (var key : client(source, each.getValue()).entrySet()) {
                boolean isWrong = each.getKey().equals("wrong") && key.getKey().equals("sasl.jaas.config");
                String value = key.getValue().toString();
                settings = settings.with(
                        "ottla.mirror." + each.getKey() + "." + key.getKey(),
                        isWrong ? value.replace(SecureTarget.PASSWORD, WRONG_PASSWORD) : value);
            }
        }
        return settings;
    }

    private static Map<String, Object> client(SecureTarget source, SecureTarget.Access access) throws IOException {
        Map<String, Object> settings = source.clientSettings(access);
        settings.put("bootstrap.servers", source.bootstrap(access));
        return settings;
    }

    private static void write(SecureTarget source, SecureTarget.Access access, String topic) throws Exception {
        try (var producer =
                new KafkaProducer<>(client(source, access), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, topic)).get();
        }
    }

    private static String firstValue(Target from, String topic) {
        try (var consumer = Clients.consumer(from, Map.of("auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return Clients.poll(consumer, 1).getFirst().value();
        }
    }
}
