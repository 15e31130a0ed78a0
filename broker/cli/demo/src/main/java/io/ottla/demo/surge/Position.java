package io.ottla.demo.surge;

import java.util.List;

/**
 * A driver's position in a square city. A record has it as text, such as {@code 1200,7400,occupied}.
 *
 * @param eastM the distance from the city's western edge
 * @param northM the distance from the city's southern edge
 * @param isOccupied whether the driver has a passenger
 */
public record Position(int eastM, int northM, boolean isOccupied) {
    /** The quarters of the city: south-west, south-east, north-west and north-east. */
    public static final List<String> AREAS = List.of("airport", "harbour", "old-town", "stadium");

    static final int CITY_WIDTH_M = 10_000;

    static Position parse(String text) {
        String[] fields = text.split(",", -1);
        return new Position(Integer.parseInt(fields[0]), Integer.parseInt(fields[1]), fields[2].equals("occupied"));
    }

    String text() {
        return eastM + "," + northM + (isOccupied ? ",occupied" : ",free");
    }

    String area() {
        int halfM = CITY_WIDTH_M / 2;
        return AREAS.get(2 * (northM / halfM) + eastM / halfM);
    }
}
