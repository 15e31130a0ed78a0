package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests how long the console keeps an answer for other viewers. It keeps the answer for 200 times the time that the
 * answer took to render, but for at most 5 s. For example, an answer that took 10 ms is kept for 2 s. Each store of
 * answers has its own minimum, which is 0.8 s in most tests.
 */
class SharedAnswersTest {
    private final AtomicLong clockMs = new AtomicLong(1_000_000);
    private final SharedAnswers answers = new SharedAnswers(clockMs::get, SharedAnswers.UNTIL_NEXT_REQUEST_MS);
    private int found;

    /**
     * Asks for a page that takes {@code tookMs} to render. The answer has the number of pages that were rendered so
     * far.
     */
    private String ask(String address, long tookMs) throws Exception {
        byte[] answer = answers.get(address, () -> {
            clockMs.addAndGet(tookMs);
            found++;
            return new JsonObject().put("found", found);
        });
        return new String(answer, StandardCharsets.US_ASCII);
    }

    @Test
    void viewersShareAnAnswerForLessThanASecond() throws Exception {
        assertThat(ask("messages", 1)).isEqualTo("{\"found\":1}");
        assertThat(ask("messages", 1)).isEqualTo("{\"found\":1}");
        assertThat(ask("others", 1)).isEqualTo("{\"found\":2}");

        clockMs.addAndGet(1_000);

        assertThat(ask("messages", 1)).isEqualTo("{\"found\":3}");
    }

    @Test
    void aSlowAnswerIsKeptForLongerButNotForEver() throws Exception {
        ask("messages", 10);
        clockMs.addAndGet(1_900);
        assertThat(ask("messages", 60_000)).isEqualTo("{\"found\":1}");

        clockMs.addAndGet(200);
        assertThat(ask("messages", 60_000)).isEqualTo("{\"found\":2}");

        clockMs.addAndGet(5_000);
        assertThat(ask("messages", 1)).isEqualTo("{\"found\":3}");
    }

    @Test
    void quickAnswersAreKeptForAsLongAsTheirStoreSays() throws Exception {
        SharedAnswers store = new SharedAnswers(clockMs::get, 3_000);
        store.get("cluster", () -> new JsonObject().put("found", "first"));

        clockMs.addAndGet(2_900);
        byte[] kept = store.get("cluster", () -> new JsonObject().put("found", "second"));
        clockMs.addAndGet(200);
        byte[] renewed = store.get("cluster", () -> new JsonObject().put("found", "third"));

        assertThat(kept).asString().contains("first");
        assertThat(renewed).asString().contains("third");
    }

    @Test
    void answersExpireAlthoughTheClockIsSetBack() throws Exception {
        ask("messages", 10);

        clockMs.addAndGet(-3_600_000);

        assertThat(ask("messages", 10)).isEqualTo("{\"found\":2}");
        assertThat(ask("messages", 10)).isEqualTo("{\"found\":2}");
    }

    @Test
    void afterAChangeNothingOldIsShown() throws Exception {
        ask("messages", 10);

        answers.clear();

        assertThat(ask("messages", 10)).isEqualTo("{\"found\":2}");
    }

    @Test
    void anAnswerBegunBeforeAChangeIsNotKept() throws Exception {
        answers.get("messages", () -> {
            answers.clear();
            return new JsonObject().put("found", "old");
        });

        assertThat(ask("messages", 10)).isEqualTo("{\"found\":1}");
    }

    @Test
    void viewersWhoAskAtTheSameTimeWaitForOneAnswer() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        try (ExecutorService viewers = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> first = viewers.submit(() -> answers.get("messages", () -> {
                begun.countDown();
                mayEnd.await();
                return new JsonObject().put("found", "one");
            }));
            begun.await();
            Future<String> second = viewers.submit(() -> ask("messages", 1));
            mayEnd.countDown();

            assertThat(second.get()).isEqualTo("{\"found\":\"one\"}");
            assertThat(first.get()).isNotEmpty();
        }
    }

    @Test
    void largeAnswersAreNotKept() throws Exception {
        for (int asked = 0; asked < 2; asked++) {
            answers.get("messages", () -> {
                found++;
                return new JsonObject().put("text", "x".repeat(1_000_000));
            });
        }

        assertThat(found).isEqualTo(2);
    }

    @Test
    void aRefusalIsNotKept() throws Exception {
        assertThatThrownBy(() -> answers.get("topics/t", () -> {
                    throw Refusal.notFound("there is no topic t");
                }))
                .isInstanceOf(Refusal.class);

        assertThat(ask("topics/t", 1)).isEqualTo("{\"found\":1}");
    }
}
