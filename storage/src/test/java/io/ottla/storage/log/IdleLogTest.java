package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.log.partition.PartitionLog;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker may have a hundred thousand idle logs, so each keeps little on the heap. */
class IdleLogTest {
    @TempDir
    Path temp;

    /** The text is computed for an exception's message, for example, when a new log's folder is still missing. */
    @Test
    void dropsTheTextThatThePathOfItsFolderHasCached() {
        LogTestBed bed = new LogTestBed(new FileDisk(), temp);
        WeakReference<String> text = new WeakReference<>(bed.folder.toString());
        PartitionLog log = bed.open().log;
        bed = null;

        System.gc();

        assertThat(text.get()).isNull();
        assertThat(log.folder()).isEqualTo(temp.resolve("t-0"));
        log.closing().abandon();
    }
}
