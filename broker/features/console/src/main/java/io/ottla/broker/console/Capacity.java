package io.ottla.broker.console;

import io.ottla.broker.console.request.Weight;
import io.ottla.broker.console.share.Shares;

/**
 * All that the console divides among its senders. A request that needs several waits for them in the order of the
 * fields here, so no two requests wait for each other.
 *
 * @param places for requests that wait or run, and for live answers. Nobody waits for a place
 * @param searches keeps waiting searches out of {@code turns}, where they would hold up other users' pages
 * @param turns the units of {@link Weight}
 * @param streams for live answers that stay open
 */
record Capacity(BodyQueue bodies, Shares places, Shares searches, Shares turns, BodyQueue responses, Shares streams) {
    private static final int STREAMS_MAX = 500;

    /** @param requestsMax the port's limit. With their reserve, the places stay below it */
    static Capacity of(long heapBytes, int requestsMax) {
        int places = requestsMax * 7 / 9;
        int streams = Math.min(STREAMS_MAX, requestsMax * 5 / 9);
        return new Capacity(
                new BodyQueue(heapBytes, "bodies of requests"),
                new Shares(places, places / 4, "places for requests"),
                new Shares(1, 0, "search"),
                new Shares(Weight.TOTAL, 2 * Weight.SEARCH.units(), "turns"),
                new BodyQueue(heapBytes, "responses"),
                new Shares(streams, streams / 4, "places for live responses"));
    }
}
