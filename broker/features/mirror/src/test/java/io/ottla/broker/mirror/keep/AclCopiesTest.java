package io.ottla.broker.mirror.keep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.DescribeAclsRequest;
import io.ottla.wire.message.DescribeAclsResponse;
import io.ottla.wire.message.DescribeAclsResponse.AclDescription;
import io.ottla.wire.message.DescribeAclsResponse.DescribeAclsResource;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a failed request is not taken for a source without ACLs. The source denies a user the topic. */
class AclCopiesTest {
    private static final Map<String, String> OPEN_WITHOUT_ACL = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found", "true");

    private int failuresLeft;

    @Test
    void oneFailedRequestOpensNoMirror() throws IOException {
        failuresLeft = 1;

        assertThat(findExposed()).containsExactly("salaries");
    }

    @Test
    void anOutageOfTheSourceEndsTheRound() {
        failuresLeft = Integer.MAX_VALUE;

        assertThatThrownBy(this::findExposed).isInstanceOf(IOException.class);
    }

    private Set<String> findExposed() throws IOException {
        BrokerCalls source = (brokerId, call) -> {
            if (failuresLeft-- > 0) {
                throw new IOException("connection reset");
            }
            return call.newest() instanceof DescribeAclsRequest ? denial() : new ApiVersionsResponse();
        };
        BrokerCalls own = (brokerId, call) -> new DescribeAclsResponse();
        var view = ClusterView.empty(
                1,
                new Uuid(1, 1),
                BrokerConfigs.of(OPEN_WITHOUT_ACL),
                ProducerSettings.DEFAULTS,
                ClusterImage.empty("here"));
        var round = new Round("old", view, own, source, new MetadataResponse().clusterId("there"));
        return AclCopies.findExposed(round, Set.of("salaries"), false);
    }

    private static DescribeAclsResponse denial() {
        var acl = new AclDescription()
                .principal("User:eve")
                .host("*")
                .operation(Operation.READ.code())
                .permissionType(Acl.DENY);
        var topic = new DescribeAclsResource()
                .resourceType(ResourceKind.TOPIC.code())
                .resourceName("salaries")
                .patternType(Acl.LITERAL)
                .acls(List.of(acl));
        return new DescribeAclsResponse().resources(List.of(topic));
    }
}
