package io.ottla.broker.net.dispatch.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.StateBudget;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostQuotaTest {
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();
    private static final int LIMIT_BYTES = 1 << 20;

    private final Map<String, Consumer<InetAddress>> lookups = new HashMap<>();
    private final StateBudget budget = new StateBudget(LIMIT_BYTES, kind -> {});
    private long nowMs;
    private final ConnectionQuotas quotas =
            new ConnectionQuotas(new QuotaWindow(2, 1_000), () -> nowMs, budget, lookups::put);
    private final ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));

    private void set(String host, double rate) {
        ClusterImage before = images.image();
        var entity = new ClientQuotasImage.Entity(
                List.of(new ClientQuotasImage.Part(ClientQuotasImage.Part.IP, Optional.ofNullable(host))));
        images.apply(ClientQuotasImage.toRecord(entity, "connection_creation_rate", rate));
        quotas.onImage(before, images.image(), ImageDelta.between(before, images.image()));
    }

    private long admittedOfTen() {
        return IntStream.range(0, 10).filter(any -> quotas.charge(ADDRESS) == 0).count();
    }

    @Test
    void theRatesOfManyAddressesStayInTheirShareOfTheBudget() throws UnknownHostException {
        set(null, 2);
        assertThat(admittedOfTen()).isEqualTo(2);
        long ofOne = budget.usedBytes();

        for (int i = 0; i < 1_000; i++) {
            quotas.charge(InetAddress.getByAddress(new byte[] {127, 1, (byte) (i >> 8), (byte) i}));
        }
        assertThat(budget.usedBytes()).isBetween(LIMIT_BYTES / 25L, LIMIT_BYTES / 20L);
        assertThat(admittedOfTen()).isZero();

        nowMs += 10_000;
        assertThat(admittedOfTen()).isEqualTo(2);
        assertThat(budget.usedBytes()).isEqualTo(ofOne);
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
