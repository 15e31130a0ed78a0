package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.FrameClient;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that no element of a request takes more heap than {@link ElementCost} says. The broker limits the heap for
 * requests by these numbers. For each array of each request, the test sends 10,000 elements and measures what the
 * broker allocates, including garbage.
 */
@Timeout(600)
@Tag("full")
class RequestCostTest {
    private static final int ELEMENTS = 10_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void noElementCostsMoreThanAssumed() throws IOException {
        List<String> tooExpensive = new ArrayList<>();
        try (Ottla broker = Ottla.start()) {
            for (ApiVersionsResponse.ApiVersion offered : offered(broker)) {
                ApiKey api = ApiKey.find(offered.apiKey());
                for (String array : WideRequest.arrays(api, offered.maxVersion())) {
                    long costBytes = allocatedBytes(broker, api, offered.maxVersion(), array) / ELEMENTS;
                    int assumedBytes = ElementCost.of(api).of(listName(array));
                    if (costBytes > assumedBytes) {
                        tooExpensive.add(api.apiName() + array + ": " + costBytes + " bytes, not " + assumedBytes);
                    }
                }
            }
        }
        assertThat(tooExpensive).isEmpty();
    }

    /** Kafka's schemas say {@code partition_indexes} where Ottla's messages say {@code partitionIndexes}. */
    private static String listName(String array) {
        String name = array.substring(array.lastIndexOf('/') + 1);
        return Pattern.compile("_(.)")
                .matcher(name)
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }

    private static List<ApiVersionsResponse.ApiVersion> offered(Ottla broker) throws IOException {
        try (FrameClient client = connect(broker)) {
            client.send(Calls.request(ApiKey.API_VERSIONS, 0, 1, new ApiVersionsRequest()));
            return Calls.response(client.read(), ApiKey.API_VERSIONS, 0, 1, ApiVersionsResponse::read)
                    .apiKeys();
        }
    }

    private long allocatedBytes(Ottla broker, ApiKey api, int version, String array) throws IOException {
        byte[] request = WideRequest.of(api, version, array, ELEMENTS);
        try (FrameClient client = connect(broker)) {
            long before = allocatedByOthers();
            client.send(request);
            assertThat(client.read()).as(api.apiName() + array).isNotEmpty();
            return allocatedByOthers() - before;
        }
    }

    private long allocatedByOthers() {
        return threads.getTotalThreadAllocatedBytes() - threads.getCurrentThreadAllocatedBytes();
    }

    private static FrameClient connect(Ottla broker) throws IOException {
        Endpoint at = broker.endpoints().getFirst();
        return new FrameClient(new InetSocketAddress(at.host(), at.port()));
    }
}
