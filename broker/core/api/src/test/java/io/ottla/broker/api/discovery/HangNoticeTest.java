package io.ottla.broker.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.HangNotices;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A broker passes on the notice of another one whose disk hangs. */
class HangNoticeTest {
    private final TestCluster cluster =
            new TestCluster().broker(1, false, "PLAINTEXT").broker(2, true, "PLAINTEXT");
    private long nowMs;
    private final HangNotices notices = new HangNotices(() -> nowMs, () -> true);

    @SuppressWarnings("unchecked")
    private void tell(int brokerId, String detail, Access access) {
        var handler = (ApiHandler<DescribeClusterRequest, DescribeClusterResponse>) DiscoveryHandlers.ofCluster(
                        cluster::image, new NodeAddresses(1, Set.of()), List::of, notices, List.of())
                .getFirst();
        var request = (DescribeClusterRequest)
                HangNotices.call(brokerId, detail).body().apply(2);
        Calls.call(handler, Calls.context(2, access), request, DescribeClusterResponse::read);
    }

    @Test
    void aNoticeHoldsWhileItIsRepeated() {
        tell(2, "/März", Access.UNLIMITED);
        nowMs = 2_000;
        assertThat(notices.signs()).containsExactly(Sign.ofBroker(Sign.Type.DISK_HANGS, 2, "/März"));

        nowMs = 3_000;
        assertThat(notices.signs()).isEmpty();
    }

    @Test
    void aNoticeNeedsTheRightOfABrokerAKnownIdAndASensibleLength() {
        GivenRights ofClient = new GivenRights();
        ofClient.deny(ResourceKind.CLUSTER_NAME);
        tell(2, "/a", ofClient);
        tell(7, "/a", Access.UNLIMITED);
        tell(2, "a".repeat(10_000), Access.UNLIMITED);

        assertThat(notices.signs()).isEmpty();
    }
}
