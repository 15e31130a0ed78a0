import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

@OttlaTest
class GrpcTest {
    @Test
    void aServiceIsCalled(@BootstrapServers String servers) throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            var health = HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
            assertEquals("SERVING", health.getStatus().name());
            Greetings.pass(servers, "hello");
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
