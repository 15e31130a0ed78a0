package io.ottla.controller.decide.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.LogTrust;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which log is the best. {@link Logs} explains the notation. */
final class LogChoiceTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                          | logs               | last leader | best
            the first of equal logs                         | 000 000 000        | 3 | 1
            an undamaged one of equal logs                  | 000* 000 000       | 1 | 2
            one of equal logs that is no unfinished copy    | 000! 000           | 1 | 2
            the longest log                                 | 0 000 00           | 3 | 2
            the longest log although it is damaged          | 00 000*            | 1 | 2
            the longest log although it has lost its end    | 00 000!            | 1 | 2
            any log before an empty one                     | ! 0 !              | 1 | 2
            the first of empty logs                         | ! !                | 2 | 1
            a log that goes on in a later epoch             | 00/ 0022           | 1 | 2
            a log that begins after a backup ends           | 00/ ____33         | 1 | 2
            a log whose records have all expired            | 00/ ____           | 1 | 2
            the newer side of a fork although it is shorter | 00000 001 down     | 3 | 2
            the older side with the last leader             | 001 0000           | 2 | 2
            the longest log on the side of the last leader  | 001 000 0000       | 2 | 3
            the newer side if it has committed records      | 0000 001/          | 1 | 2
            the newer side if a prefix shows its commit     | 0000 0011 001/     | 1 | 2
            no claim from a high watermark at the fork      | 0000 00/1          | 1 | 1
            no claim from a last leader that ends there     | 0000 001 00        | 3 | 2
            the older side if it has committed records      | 001 000/0 !        | 3 | 2
            the winner of an unclean election               | 0000/ 001          | 2 | 2
            the same without a common epoch                 | __0000/ 1          | 2 | 2
            the last leader among three sides               | 02 000 001         | 3 | 3
            a compacted copy that lacks an epoch            | 011 00022/         | 1 | 2
            """)
    void theBestLogIs(String name, String logs, int lastLeader, int best) {
        assertThat(new LogChoice(Logs.all(logs), lastLeader).best().replica()).isEqualTo(best);
    }

    @Test
    void aSummaryHasOnlyTheNewestEpochsWithRecords() {
        List<EpochEntry> epochs = IntStream.rangeClosed(0, 100)
                .mapToObj(epoch -> new EpochEntry(epoch, epoch))
                .toList();

        assertThat(new LogSummary(1, LogTrust.SURE, false, 100, 0, epochs).epochs())
                .isEqualTo(epochs.subList(100 - LogSummary.EPOCHS_MAX, 100));
    }
}
