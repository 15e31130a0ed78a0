package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Diary.Command;
import io.ottla.broker.shard.FullInbox;
import org.junit.jupiter.api.Test;

/**
 * Tests when an {@link Effect} is carried out, and which machine gets its result. A {@link CoordinatorMachine} makes
 * the decisions of a coordinator. A decision can ask for an effect, for example to send a message. The machine in these
 * tests is a {@link Diary}.
 *
 * <p>With {@code flush.messages=1}, records are committed only once they are on disk. {@code DecideOnNonsense} breaks
 * the coordinator, and a new one takes its place.
 */
class EffectsTest {
    private final DiaryBroker diaries = DiaryBroker.start("flush.messages", "1");

    @Test
    void anEffectIsCarriedOutWhenItsDecisionIsCommitted() {
        diaries.send(new Command.Send("letter", "dear"));
        diaries.broker.turnShards();
        assertThat(diaries.kind.sendings).isEmpty();

        diaries.broker.settle();

        assertThat(diaries.kind.sendings).containsExactly("letter in epoch 0");
    }

    @Test
    void theResultOfAnEffectReachesTheMachine() {
        diaries.ask(new Command.Send("letter", "dear"));

        diaries.kind.latestOrigin.tell(new Command.Write("answer", "dearest"));

        assertThat(diaries.ask(new Command.Read("answer"))).isEqualTo("dearest");
    }

    @Test
    void theResultOfAnEffectReachesAMachineWhoseShardHasAFullInbox() {
        diaries.ask(new Command.Send("letter", "dear"));
        FullInbox.fill(diaries.broker
                .service
                .partitions()
                .ownerOf(diaries.broker.partition(Diary.Kind.TOPIC, 0).name()));

        diaries.kind.latestOrigin.tell(new Command.Write("answer", "dearest"));
        diaries.broker.settle();

        assertThat(diaries.ask(new Command.Read("answer"))).isEqualTo("dearest");
    }

    @Test
    void theResultOfAnEffectDoesNotReachTheNextMachine() {
        diaries.ask(new Command.Send("letter", "dear"));
        Diary first = diaries.diary();
        diaries.ask(new Command.DecideOnNonsense());
        assertThat(diaries.diary()).isNotSameAs(first);

        diaries.kind.latestOrigin.tell(new Command.Write("answer", "dearest"));

        assertThat(diaries.ask(new Command.Read("answer"))).isEqualTo("nothing");
        assertThat(first.words).doesNotContainKey("answer");
    }

    @Test
    void theEffectsOfAnEndedCoordinatorAreDropped() {
        diaries.send(new Command.Send("letter", "dear"));
        diaries.send(new Command.DecideOnNonsense());

        diaries.broker.settle();

        assertThat(diaries.kind.sendings).isEmpty();
    }
}
