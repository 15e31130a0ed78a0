package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.provision.Resources;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** For tests: ACLs that differ in their hosts, and clusters from before address ranges. */
final class RangeSites {
    static final String TOPIC = "salaries";

    static final Map<String, String> GUARDED =
            Map.of("authorizer.class.name", Resources.AUTHORIZER, "super.users", "User:ANONYMOUS");

    private RangeSites() {}

    static Acl grant(String host) {
        return acl(host, Acl.ALLOW);
    }

    static Acl denial(String host) {
        return acl(host, Acl.DENY);
    }

    private static Acl acl(String host, byte permission) {
        return new Acl(
                ResourceKind.TOPIC.code(), TOPIC, Acl.LITERAL, "User:shop", host, Operation.READ.code(), permission);
    }

    /** The field of a declared user that has these ACLs. */
    static String authorization(Acl... acls) {
        String rule = "{type: %s, host: '%s', resource: {type: topic, name: %s}, operations: [Read]}";
        return Stream.of(acls)
                .map(acl -> rule.formatted(acl.permissionType() == Acl.DENY ? "deny" : "allow", acl.host(), TOPIC))
                .collect(Collectors.joining(", ", "authorization: {acls: [", "]}"));
    }

    static List<Acl> aclsOf(Ottla broker) throws IOException {
        return DeclaringUser.at(broker).ask(Acls::all).orThrow(Reply::reason);
    }

    /** Stores ACLs with any host, as an older release does. */
    static void store(Ottla broker, Acl... acls) throws IOException {
        List<Reply<Void>> replies =
                DeclaringUser.at(broker).ask(brokers -> Acls.createWithAnyHost(brokers, List.of(acls)));
        assertThat(replies).allMatch(Reply::isOk);
        Await.until(() -> aclsOf(broker).containsAll(List.of(acls)));
    }

    /** Formats a log directory with a metadata.version that has no ranges, and returns the settings with it. */
    static Map<String, String> withoutRanges(Path folder, Map<String, String> given) throws IOException {
        Path data = folder.resolve("data");
        Path config = Files.writeString(folder.resolve("server.properties"), "node.id=1\nlog.dirs=" + data + "\n");
        CommandRun format = CommandRun.of(
                FormatProgram::new, "format", "-t", "one", "-c", config.toString(), "-s", "--release-version", "4.3");
        assertThat(format.exitCode()).as(format.toString()).isZero();
        Map<String, String> settings = new HashMap<>(given);
        settings.put("log.dir", data.toString());
        return settings;
    }
}
