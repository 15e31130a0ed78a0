package io.ottla.demo.cricket;

import java.util.List;
import java.util.stream.IntStream;

/** A team of eleven players, in batting order. All players of all teams have different names. */
public record Team(String name, List<String> players) {
    public static final int PLAYERS = 11;

    private static final List<String> NAMES =
            List.of("Otters", "Herons", "Beavers", "Kingfishers", "Swans", "Dippers", "Minnows", "Plovers");

    private static final List<String> SURNAMES = List.of(
            "Alder Ash Beck Birch Bourne Brook Burn Carr Dale Elm Fenn Field Ford Frost Gill Glen Heath Hill Holm Hurst Lake Lane"
                    .split(" ", -1));

    public Team {
        players = List.copyOf(players);
        if (players.size() != PLAYERS) {
            throw new IllegalArgumentException(name + " has " + players.size() + " players");
        }
    }

    /** The number of teams. */
    public static int count() {
        return NAMES.size();
    }

    /** The team with this number, from 0. The players' initial is that of the team, so that their names are unique. */
    public static Team number(int number) {
        String name = NAMES.get(number);
        return new Team(
                name,
                IntStream.range(0, PLAYERS)
                        .mapToObj(i -> name.charAt(0) + " " + SURNAMES.get((number * PLAYERS + i) % SURNAMES.size()))
                        .toList());
    }

    /** The bowler of this over, counted from 0. The last five of the batting order take turns. */
    String bowlerOf(int over) {
        int bowlers = 5;
        return players.get(PLAYERS - 1 - over % bowlers);
    }
}
