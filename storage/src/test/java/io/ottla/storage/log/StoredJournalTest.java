package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.journal.JournalReplay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** A stored data folder whose segment has only the first record. The others are in both files of its journal. */
class StoredJournalTest {
    @Test
    void aJournalOfTheFirstFormatIsApplied() throws IOException {
        LogTestBed logs = LogTestBed.simulated(1);
        try (var zip = new ZipInputStream(StoredJournalTest.class.getResourceAsStream("/datafolder/journal-1.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = LogTestBed.LOG_DIR.resolve(entry.getName());
                logs.disk.createFolders(file.getParent());
                AtomicFile.replace(logs.disk, file, ByteBuffer.wrap(zip.readAllBytes()));
            }
        }
        JournalReplay.apply(logs.disk, LogTestBed.LOG_DIR);

        assertThat(logs.disk.list(LogTestBed.LOG_DIR)).containsExactly("t-0");
        assertThat(JournalMark.in(logs.folder, logs.names())).isEmpty();
        assertThat(logs.open(0, 0, false).readAll(0).values()).containsExactly("a", "b", "c", "d", "e", "f");
    }

    /** Writes a sample of the present format to the given file. */
    public static void main(String[] args) throws IOException {
        JournalTestBed bed = new JournalTestBed(1);
        Disk disk = bed.logs.disk;
        Path segment = bed.logs.folder.resolve("00000000000000000000.log");
        bed.write("a");
        ByteBuffer forced = AtomicFile.read(disk, segment).orElseThrow();
        bed.write("b", "c", "d", "e", "f");
        try (var zip = new ZipOutputStream(Files.newOutputStream(Path.of(args[0])))) {
            for (String folder : disk.list(LogTestBed.LOG_DIR)) {
                for (String name : disk.list(LogTestBed.LOG_DIR.resolve(folder))) {
                    Path file = LogTestBed.LOG_DIR.resolve(folder).resolve(name);
                    zip.putNextEntry(new ZipEntry(folder + "/" + name));
                    Channels.newChannel(zip)
                            .write(
                                    file.equals(segment)
                                            ? forced
                                            : AtomicFile.read(disk, file).orElseThrow());
                }
            }
        }
    }
}
