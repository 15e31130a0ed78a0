package io.ottla.broker.dispatch.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.dispatch.quota.QuotaWindow;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostQuotaTest {
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final Map<String, Consumer<InetAddress>> lookups = new HashMap<>();
    private final ConnectionQuotas quotas = new ConnectionQuotas(new QuotaWindow(2, 1_000), () -> 0, lookups::put);
    private final ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));

    private void set(String host, double rate) {
        ClusterImage before = images.image();
        var entity = new ClientQuotasImage.Entity(
                List.of(new ClientQuotasImage.Part(ClientQuotasImage.Part.IP, Optional.of(host))));
        images.apply(ClientQuotasImage.toRecord(entity, "connection_creation_rate", rate));
        quotas.onImage(before, images.image(), ImageDelta.between(before, images.image()));
    }

    private long admittedOfTen() {
        return IntStream.range(0, 10).filter(any -> quotas.charge(ADDRESS) == 0).count();
    }

    @Test
    void aQuotaHoldsWhileItsHostIsLookedUpAgain() {
        set("app", 2);
        lookups.get("app").accept(ADDRESS);
        set("other", 5);
        assertThat(admittedOfTen()).isEqualTo(2);
    }

    @Test
    void theLowestQuotaOfAnAddressHolds() {
        set("app", 2);
        set("alias", 5);
        lookups.get("app").accept(ADDRESS);
        lookups.get("alias").accept(ADDRESS);
        assertThat(admittedOfTen()).isEqualTo(2);
    }
}
