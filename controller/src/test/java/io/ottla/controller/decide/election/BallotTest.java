package io.ottla.controller.decide.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how long a partition waits for missing replicas. {@link Logs} explains the notation. A replica is "unheard" if it
 * went down together with the others.
 */
final class BallotTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                            | logs            | min ISR | metadata | result
            all are back from a kill          | 00 00 00        | 1 | last=3          | 1 by LOGS after 0 s
            all are back from a power failure | 0? 000? 00?     | 2 | last=3          | 2 by NONE after 0 s
            the last leader is empty          | 00 00 !         | 2 | last=3          | 1 by LOGS after 0 s
            it may have had the only copy     | 00 00 !         | 1 | last=3          | 1 by NONE after 0 s
            two whole logs of three           | 0 00 down       | 2 | last=3 elr=3    | 2 by LOGS after 10 s
            the third is starting             | 0 00 starting   | 2 | last=3          | 2 by LOGS after 30 s
            one of the two is unsure          | 00 00? down     | 2 | last=3 elr=3    | nobody
            one of the two is damaged         | 00 00* down     | 2 | last=3 elr=3    | nobody
            one of the two is being added     | 00 00 down      | 2 | last=3 adding=2 | nobody
            the two fork                      | 00 01 down      | 2 | last=3 elr=3    | nobody
            one side is the last leader       | 00 01 down      | 2 | last=1 elr=3    | 1 by LOGS after 10 s
            two whole logs of four            | 00 00 down down | 2 | last=3 elr=3    | nobody
            the third may have written alone  | 00 00 down      | 1 | last=3 elr=3    | nobody
            the third had no chance to        | 00 00 unheard   | 1 | last=3 elr=3    | 1 by LOGS after 10 s
            the same after a power failure    | 00? 00? unheard | 1 | last=3 elr=3    | nobody
            one log and an eligible replica   | 00 down         | 2 | last=1 elr=2    | nobody
            the last leader is whole          | 00 down         | 1 | last=1          | 1 by LOGS after 30 s
            the last leader is unsure         | 0? 00? down     | 1 | last=1          | nobody
            the third has provably no more    | 0! 00! down     | 2 | last=1 noted    | 2 by NONE after 0 s
            both have lost its end            | 0! 0! down      | 2 | last=1 noted    | nobody
            only the losing side has its end  | 00! 01! down    | 2 | last=2 noted    | nobody
            the second may have more          | 00! down down   | 2 | last=1 noted    | nobody
            an earlier release notes nothing  | 0! 00! down     | 2 | last=1 mixed    | nobody
            it may have ignored a note        | 0! 00! down     | 2 | last=1 noted mixed | nobody
            there, whole logs still are proof | 0 00 down       | 2 | last=1 mixed    | 2 by LOGS after 10 s
            without ELR it is whole           | 00 down         | 1 | isr=1           | 1 by LOGS after 0 s
            without ELR another is starting   | 00 starting     | 1 | isr=1           | 1 by LOGS after 10 s
            without ELR it is empty           | ! down          | 1 | isr=1           | nobody
            unclean with one down             | 0? 00? down     | 2 | elr=3 unclean   | 2 by NONE after 0 s
            unclean with one starting         | 0? 00? starting | 2 | last=3 unclean  | 2 by NONE after 10 s
            unclean without a log             | down down       | 1 | last=1 unclean  | nobody
            """)
    void theResultIs(String name, String logs, int minIsr, String metadata, String expected) {
        List<LogSummary> reported = Logs.all(logs);
        ReplicaList replicas = ReplicaList.of(
                IntStream.rangeClosed(1, logs.split(" +", -1).length).toArray());
        ReplicaList absent = replicas.filter(id -> reported.stream().noneMatch(log -> log.replica() == id));
        Ballot.Missing missing = new Ballot.Missing(
                absent, logs.contains("starting"), logs.contains("unheard"), !metadata.contains("mixed"));
        PartitionRegistration partition = partition(replicas, metadata);
        Election election = metadata.contains("unclean") ? Election.UNCLEAN : Election.CLEAN;

        Optional<String> result = Stream.of(0, 9, 10, 29, 30, 1_000_000)
                .flatMap(seconds -> new Ballot(partition, minIsr, reported, missing, seconds * 1_000L)
                                .result(election)
                                .map(elected ->
                                        elected.leader() + " by " + elected.proof() + " after " + seconds + " s")
                                .stream())
                .findFirst();

        assertThat(result.orElse("nobody")).isEqualTo(expected);
    }

    private static PartitionRegistration partition(ReplicaList replicas, String metadata) {
        Function<String, ReplicaList> named = key -> replicas.filter(id -> metadata.contains(key + "=" + id));
        return new PartitionRegistration(
                replicas,
                Collections.nCopies(replicas.size(), DirectoryIds.UNASSIGNED),
                named.apply("isr"),
                ReplicaList.EMPTY,
                named.apply("adding"),
                named.apply("elr"),
                named.apply("last"),
                PartitionRegistration.NO_LEADER,
                LeaderRecoveryState.RECOVERED,
                5,
                5,
                metadata.contains("noted") ? List.of(new AbsentLog(3, 2, 0)) : List.of(),
                HandOver.NONE);
    }
}
