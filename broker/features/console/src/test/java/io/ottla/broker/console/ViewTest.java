package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how long the console keeps a rendered page. */
class ViewTest {
    private final View view = new View(Snapshot.NONE, List.of(), List.of(), "");
    private int rendered;

    private JsonObject render() {
        rendered++;
        return new JsonObject().put("text", "x");
    }

    @Test
    void aPageIsRenderedOnceForAllViewers() throws Exception {
        byte[] first = view.pages().get("now", this::render);

        assertThat(view.pages().get("now", this::render)).isSameAs(first);
        assertThat(rendered).isEqualTo(1);
    }

    @Test
    void aPageAboutTheSnapshotIsRenderedAgainForTheNextSnapshot() throws Exception {
        byte[] first = view.snapshotPages().get("topics", this::render);

        View later = view.next(Snapshot.NONE, List.of(), List.of(), "");
        assertThat(later.snapshotPages().get("topics", this::render)).isSameAs(first);
        assertThat(later.pages().get("now", this::render)).isNotSameAs(first);

        View changed = later.next(Snapshot.NONE.with(Map.of()), List.of(), List.of(), "");
        assertThat(changed.snapshotPages().get("topics", this::render)).isNotSameAs(first);
        assertThat(rendered).isEqualTo(3);
    }
}
