package io.ottla.broker.provision;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.provision.format.ResourceFiles;
import io.ottla.broker.provision.plan.Declared;
import java.io.ByteArrayInputStream;
import java.util.List;

/** For tests: the text of resources, each in one line. */
public final class Resources {
    public static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    /** The login with the password of {@link #secret}. */
    public static final String SCRAM =
            "authentication: {type: scram-sha-512, password: {valueFrom: {secretKeyRef: {name: logins, key: shop}}}}";

    private Resources() {}

    public static String topic(String name, String spec) {
        return resource("kafka.strimzi.io/v1", "KafkaTopic", name, spec);
    }

    public static String user(String name, String... spec) {
        return resource("kafka.strimzi.io/v1beta2", "KafkaUser", name, String.join(", ", spec));
    }

    public static String group(String name, String config) {
        return resource("ottla.io/v1", "KafkaGroup", name, "config: {" + config + "}");
    }

    public static String team(String name, String spec) {
        return resource("ottla.io/v1", "KafkaTeam", name, spec);
    }

    public static String secret(String password) {
        return "--- {kind: Secret, metadata: {name: logins}, stringData: {shop: " + password + "}}\n";
    }

    /** @param topics the fields of an ACL's resource, apart from its type */
    public static String mayWrite(String topics) {
        return "authorization: {type: simple, acls: [{resource: {type: topic, " + topics + "}, operations: [Write]}]}";
    }

    private static String resource(String version, String kind, String name, String spec) {
        return "--- {apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}\n"
                .formatted(version, kind, name, spec);
    }

    public static Declared read(String text) {
        return read(text.getBytes(UTF_8));
    }

    public static Declared read(byte[] bytes) {
        return new ResourceFiles().add("f", new ByteArrayInputStream(bytes)).read(List.of(), skipped -> {});
    }
}
