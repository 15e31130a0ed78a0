package io.ottla.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChosenNamesTest {
    private static final String BACKTRACKING = "(([a-z]+-?)+[.])+events";
    private static final String HARD_NAME = "a".repeat(60);

    private static Set<String> among(String pattern, String... names) {
        ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));
        images.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.BROKER.id())
                .resourceName("")
                .name(MirrorChoice.key("old", MirrorChoice.TOPICS))
                .value(pattern));
        return new ChosenNames(List.of("old"), images::image).among(List.of(names));
    }

    @Test
    void onlyMatchingNamesAreKept() {
        assertThat(among(BACKTRACKING, "shop", "shop.events")).containsExactly("shop.events");
    }

    @Test
    void theNamesAfterOneThatIsTooHardAreKept() {
        assertThat(among(BACKTRACKING, "shop", HARD_NAME, "shop.events")).containsExactly("shop.events");
    }

    @Test
    void anInvalidPatternKeepsNoName() {
        assertThat(among("(", "shop")).isEmpty();
    }
}
