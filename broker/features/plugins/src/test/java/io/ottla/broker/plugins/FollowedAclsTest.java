package io.ottla.broker.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bridge.HostedAuthorizer;
import io.ottla.bridge.Identity;
import io.ottla.bridge.PluginLoader;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.Uuid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.junit.jupiter.api.Test;

/** A node that catches up with the metadata log learns of many changes of the ACLs at once. */
class FollowedAclsTest {
    private static final Acl READING =
            new Acl(ResourceKind.TOPIC.code(), "t", Acl.LITERAL, "User:ann", "*", Operation.READ.code(), Acl.ALLOW);

    @Test
    void anAclMayReturnUnderAnotherId() throws Exception {
        try (HostedAuthorizer hosted =
                PluginLoader.bridge().authorizer(Map.of("authorizer.class.name", StandardAuthorizer.class.getName()))) {
            var unused =
                    hosted.start("cluster", 1, List.of(new ListenerEndpoint("OUT", "localhost", 1, (short) 0)), null);

            hosted.follow(Map.of(new Uuid(0, 1), READING));
            hosted.follow(Map.of(new Uuid(0, 2), READING));
            assertThat(mayRead(hosted)).isTrue();

            hosted.follow(Map.of());
            assertThat(mayRead(hosted)).isFalse();
        }
    }

    private static boolean mayRead(HostedAuthorizer hosted) {
        var ann = new Identity("User", "ann", false, Optional.empty());
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var connection = new HostedAuthorizer.Connection(1, "OUT", address, address, "client", "1");
        return hosted.allows(
                new HostedAuthorizer.Request(ann, connection, new RequestHeader()),
                new HostedAuthorizer.Question(Operation.READ, ResourceKind.TOPIC, "t"),
                false);
    }
}
