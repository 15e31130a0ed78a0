package io.ottla.controller.decide;

import java.util.List;

/**
 * What a decision may know about the voters. The quorum keeps these facts outside of the image. Immutable.
 *
 * @param kraftVersion 0 if the voters are static, which means that they are in the settings; 1 if they are in the log
 * @param ids the ids of all voters
 * @param unreadyIds the static voters that cannot be written to the log, since the leader does not know their folders
 *     and addresses, or since they lack level 1
 */
public record VoterFacts(short kraftVersion, List<Integer> ids, List<Integer> unreadyIds) {

    public VoterFacts {
        ids = List.copyOf(ids);
        unreadyIds = List.copyOf(unreadyIds);
    }

    /** The ids of the static voters; none if the voters are in the log. */
    public List<Integer> staticIds() {
        return kraftVersion == 0 ? ids : List.of();
    }
}
