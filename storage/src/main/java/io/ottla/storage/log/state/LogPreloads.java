package io.ottla.storage.log.state;

import io.ottla.storage.disk.Preload;
import io.ottla.storage.disk.Preload.FileEnd;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentAge;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentPages;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the pages that a roll or a deletion of segments will use. These steps are so rare that the pages have left the
 * cache. The log's thread would wait for each page behind all queued writes, often for 100 ms. Used by the log's thread.
 */
public record LogPreloads(LogFolder folder) {
    /** Preloads begin in the last eighth of a segment. */
    private static final int SEGMENT_PER_ROOM_MAX = 8;

    private static final int ROOM_BYTES_MIN = 64 << 10;

    /**
     * True if a write has brought the next roll so close that a preload is due. The log's rate is unknown, so a preload is
     * due whenever the room in the segment has halved: for a segment of 1 GiB at 128 MiB, at 64 MiB, and so on to 64 KiB.
     */
    public static boolean nearsRoll(int segmentBytes, int sizeBefore, int sizeAfter) {
        int passedRoom = Integer.highestOneBit(Math.max(0, segmentBytes - sizeBefore));
        int room = segmentBytes - sizeAfter;
        return room < passedRoom && passedRoom >= ROOM_BYTES_MIN && room < segmentBytes / SEGMENT_PER_ROOM_MAX;
    }

    public Preload ofRoll(LogSegment active) {
        return with(new SegmentPages(active).usedByRoll());
    }

    /** @param toConfirm the segments whose age is confirmed before they go. All others are deleted unread */
    public Preload ofDeletion(List<LogSegment> toConfirm) {
        List<FileEnd> files = new ArrayList<>();
        for (LogSegment segment : toConfirm) {
            files.addAll(new SegmentAge(segment).pagesToConfirm());
        }
        return with(files);
    }

    private Preload with(List<FileEnd> ofSegments) {
        List<FileEnd> files = new ArrayList<>(ofSegments);
        files.add(FileEnd.forAppend(folder.resolve(SegmentFileName.LIST)));
        return new Preload(folder.disk().pages(), folder.path(), files);
    }
}
