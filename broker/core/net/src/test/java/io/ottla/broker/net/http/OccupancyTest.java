package io.ottla.broker.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Only connections that have stalled lose their memory to another. */
class OccupancyTest {
    private final Occupancy occupancy = new Occupancy(new HttpLimits(10, 100, 1_000));
    private final List<String> evicted = new ArrayList<>();

    private Occupancy.Occupant connection(String name, int bytes) {
        return connection(name, "all", bytes);
    }

    private Occupancy.Occupant connection(String name, String user, int bytes) {
        Occupancy.Occupant connection = new Occupancy.Occupant() {
            @Override
            public void checkDeadline() {}

            @Override
            public boolean isBeingServed() {
                return !name.endsWith("head");
            }

            @Override
            public boolean isReceivingBody() {
                return name.endsWith("body");
            }

            @Override
            public void evict(HttpRefusal why) {
                evicted.add(name);
            }
        };
        occupancy.add(connection, Sender.ofUser(user));
        assertThat(occupancy.hold(connection, bytes)).isTrue();
        return connection;
    }

    @Test
    void unfinishedBodiesGetOnlyAPartOfTheMemoryAndLeaveRoomForAnotherSendersBody() {
        connection("first body", 30);
        connection("second body", 30);

        assertThat(occupancy.hold(connection("third body", 0), 10)).isFalse();
        connection("response", 10);
        assertThat(evicted).isEmpty();

        connection("other body", "other", 10);
        assertThat(evicted).containsExactly("first body");
    }

    @Test
    void theLongestStalledHoldersGiveWayAsFarAsNeeded() {
        Occupancy.Occupant asking = connection("asking", 1);
        connection("without memory", 0);
        occupancy.isHandled(connection("handled", 20));
        Occupancy.Occupant moving = connection("moving", 19);
        connection("first", 20);
        connection("second", 20);
        connection("third", 20);
        assertThat(occupancy.hold(asking, 30)).isFalse();

        for (int check = 0; check < HttpLimits.STALLED_CHECKS; check++) {
            occupancy.check();
        }
        occupancy.waitsFromNow(moving);

        assertThat(occupancy.hold(asking, 30)).isTrue();
        assertThat(evicted).containsExactly("first", "second");
    }

    @Test
    void unfinishedHeadsGiveWayToLaterOnesAtOnce() {
        connection("body", 50);
        connection("first head", 3);
        connection("second head", 3);

        connection("third head", 3);

        assertThat(evicted).containsExactly("first head");
    }

    @Test
    void aHugeResponseLeavesHalfOfTheMemoryAndFreesItsOwn() {
        Occupancy.Occupant huge = connection("huge", 1_000);
        connection("other", 50);
        Occupancy.Occupant asking = connection("asking", 0);
        assertThat(occupancy.hold(asking, 1)).isFalse();

        occupancy.remove(huge);

        assertThat(occupancy.hold(asking, 50)).isTrue();
        assertThat(evicted).isEmpty();
    }

    @Test
    void theSenderWithMostConnectionsLosesOneFirst() {
        connection("slow", "careful", 0);
        for (int count = 0; count < 11; count++) {
            connection("flood " + count, "careless", 0);
        }

        assertThat(evicted).containsExactly("flood 0", "flood 1");
    }

    @Test
    void aSenderWithMostOfTheMemoryGivesWayToAnotherAtOnce() {
        connection("first", "careless", 40);
        connection("second", "careless", 40);
        assertThat(occupancy.hold(connection("third", "careless", 0), 40)).isFalse();

        connection("other", "careful", 40);

        assertThat(evicted).containsExactly("first");
    }

    @Test
    void aSenderLeavesSomeOfTheHandledRequestsToOthers() {
        List<Boolean> admitted = new ArrayList<>();
        for (int count = 0; count < 9; count++) {
            Occupancy.Occupant request = connection("request", 0);
            occupancy.isHandled(request);
            admitted.add(occupancy.chargeTo(request, Sender.ofUser(count < 8 ? "careless" : "careful")));
        }

        assertThat(admitted).containsExactly(true, true, true, true, true, true, true, false, true);
    }
}
