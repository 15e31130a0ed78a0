package io.ottla.demo.surge;

/**
 * The value of a record in the topic of prices, such as {@code 1896100200000 2.0 80,60}. The record's key is the area.
 *
 * @param minuteMs the time at which the minute begins
 * @param surge the factor of the usual fare
 * @param demand the counts from which the factor was computed
 */
record Price(long minuteMs, String surge, Demand demand) {
    static Price of(long minuteMs, Demand demand) {
        return new Price(minuteMs, demand.surge(), demand);
    }

    static Price parse(String text) {
        String[] fields = text.split(" ", -1);
        return new Price(Long.parseLong(fields[0]), fields[1], Demand.parse(fields[2]));
    }

    String text() {
        return minuteMs + " " + surge + " " + demand.text();
    }
}
