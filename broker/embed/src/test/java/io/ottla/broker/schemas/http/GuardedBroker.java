package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * For tests: a broker with an authorizer, a registry and a console, whose listener {@code EXT} has logins. The test sets
 * ACLs through a second listener, which has none. So a port that lets a client in as anonymous gives it all rights.
 */
final class GuardedBroker {
    private GuardedBroker() {}

    static Settings.Builder settings(String protocol, Map<String, String> more) {
        Settings.Builder settings = Settings.builder()
                .temporaryData()
                .set("listeners", "OPEN://localhost:0,EXT://localhost:0")
                .set("listener.security.protocol.map", "OPEN:PLAINTEXT,EXT:" + protocol)
                .set("inter.broker.listener.name", "OPEN")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS;User:admin;User:node")
                .set("connection.failed.authentication.delay.ms", "1")
                .set("ottla.schemas.listener", ":0")
                .set("ottla.console.listener", ":0");
        more.forEach(settings::set);
        return settings;
    }

    /** Lets a principal do something with the topics that begin with a prefix. */
    static void allow(Ottla broker, String principal, Operation operation, String prefix) throws IOException {
        var acl = new Acl(ResourceKind.TOPIC.code(), prefix, Acl.PREFIXED, principal, "*", operation.code(), Acl.ALLOW);
        try (BrokerConnection open = BrokerConnection.plain(address(broker, 0), 60_000)) {
            assertThat(Acls.create(open, List.of(acl))).allMatch(Reply::isOk);
        }
    }

    /** @param listener 0 for {@code OPEN}, and 1 for {@code EXT} */
    static InetSocketAddress address(Ottla broker, int listener) {
        return new InetSocketAddress(
                "localhost", broker.endpoints().get(listener).port());
    }

    /** The same client, at the console. */
    static RegistryClient atConsole(Ottla broker, RegistryClient client) {
        String scheme = URI.create(client.url()).getScheme();
        return new RegistryClient(
                scheme + "://" + broker.consoleEndpoint().orElseThrow(), client.http(), client.headers());
    }
}
